// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability.http;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.quorumkeep.common.DaemonThreads;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one page, on a separate thread, so that a page that takes long holds up no other. It is
 * made once for all who asked before: many who ask cost no more than one.
 *
 * <p>All methods are called on the thread of the connections.
 */
final class AsyncPageRenderer {
  private static final Logger LOG = LoggerFactory.getLogger(AsyncPageRenderer.class);
  private static final int IDLE_SECONDS = 30;

  private final String name;
  private final Supplier<PageResponse> source;
  private final Executor connections;
  private final ThreadPoolExecutor maker;
  private Set<PageRequestHandler> waiting = new LinkedHashSet<>();
  private boolean inTheMaking;

  AsyncPageRenderer(String name, Supplier<PageResponse> source, Executor connections) {
    this.name = name;
    this.source = source;
    this.connections = connections;
    this.maker =
        new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(1),
            DaemonThreads.factory("operations " + name));
  }

  void ask(PageRequestHandler exchange) {
    waiting.add(exchange);
    if (!inTheMaking) {
      make();
    }
  }

  /** The client went away: there may be many who do. */
  void forget(PageRequestHandler exchange) {
    waiting.remove(exchange);
  }

  void close() {
    maker.shutdownNow();
  }

  private void make() {
    Set<PageRequestHandler> served = waiting;
    waiting = new LinkedHashSet<>();
    inTheMaking = true;
    CompletableFuture<Void> unused =
        CompletableFuture.supplyAsync(source, maker)
            .exceptionally(this::broken)
            .thenAcceptAsync(page -> made(page, served), connections);
  }

  private void made(PageResponse page, Set<PageRequestHandler> served) {
    // One copy for all, however slowly they read it.
    ByteBuf body = Unpooled.directBuffer(page.body().length).writeBytes(page.body());
    served.forEach(exchange -> exchange.answer(page, body.retainedDuplicate()));
    body.release();
    inTheMaking = false;
    if (!waiting.isEmpty()) {
      make();
    }
  }

  private PageResponse broken(Throwable failure) {
    LOG.warn("The page {} cannot be rendered", name, failure);
    return PageResponse.text(
        PageResponse.BROKEN, "this page cannot be rendered; see the node's log\n");
  }
}
