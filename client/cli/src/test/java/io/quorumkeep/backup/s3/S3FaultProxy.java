// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup.s3;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;

/** Stands before an S3 server, and does to requests what the network and other servers do. */
public final class S3FaultProxy implements AutoCloseable {
  private static final List<String> OF_THE_CONNECTION =
      List.of("host", "connection", "content-length", "transfer-encoding", "expect");

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final String behind;
  private volatile Rule rule = request -> Fate.PASSES;

  /** What becomes of a request. */
  public enum Fate {
    PASSES(200),
    /** As by servers that ignore If-None-Match. */
    UNCONDITIONAL(200),
    /** As by servers that accept a delete, and keep the version. */
    IGNORED(204),

    /** The server does what it is asked for, but the caller hears of a time-out. */
    ANSWER_IS_LOST(504),
    /** As by a lock, or by what a user may not do. */
    FORBIDDEN(403),
    /** As by servers that forget an upload when it is complete. */
    UNKNOWN(404),
    /** As by servers that have only some of what S3 has. */
    UNSUPPORTED(501),
    /** As by a bucket with Object Lock, of what has no checksum. */
    INVALID(400);

    private final int status;

    Fate(int status) {
      this.status = status;
    }
  }

  /** Decides. */
  @FunctionalInterface
  public interface Rule {
    Fate of(HttpExchange request) throws IOException;
  }

  private S3FaultProxy(HttpServer server, String behind) {
    this.server = server;
    this.behind = behind;
  }

  static S3FaultProxy before(String address) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    S3FaultProxy gate = new S3FaultProxy(server, address);
    server.setExecutor(gate.threads);
    server.createContext("/", gate::handle);
    server.start();
    return gate;
  }

  public String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** From now on. */
  public void obey(Rule next) {
    rule = next;
  }

  private void handle(HttpExchange request) throws IOException {
    byte[] content = request.getRequestBody().readAllBytes();
    Fate fate = rule.of(request);
    if (fate.status == HttpURLConnection.HTTP_OK || fate == Fate.ANSWER_IS_LOST) {
      HttpURLConnection forwarded = forward(request, content, fate);
      int status = forwarded.getResponseCode();
      if (fate != Fate.ANSWER_IS_LOST) {
        answer(request, forwarded, status);
        return;
      }
    }
    request.sendResponseHeaders(fate.status, -1);
    request.close();
  }

  private HttpURLConnection forward(HttpExchange request, byte[] content, Fate fate)
      throws IOException {
    HttpURLConnection to =
        (HttpURLConnection) new URL(behind + request.getRequestURI()).openConnection();
    to.setRequestMethod(request.getRequestMethod());
    copy(
        request.getRequestHeaders(),
        (name, value) -> {
          if (fate != Fate.UNCONDITIONAL || !name.equalsIgnoreCase("If-None-Match")) {
            to.addRequestProperty(name, value);
          }
        });
    if (content.length > 0) {
      to.setDoOutput(true);
      to.setFixedLengthStreamingMode(content.length);
      to.getOutputStream().write(content);
    }
    return to;
  }

  private static void answer(HttpExchange request, HttpURLConnection from, int status)
      throws IOException {
    copy(from.getHeaderFields(), request.getResponseHeaders()::add);
    String length = from.getHeaderField("Content-Length");
    try (InputStream content = status < 400 ? from.getInputStream() : from.getErrorStream()) {
      byte[] bytes = content == null ? new byte[0] : content.readAllBytes();
      if (length != null && request.getRequestMethod().equals("HEAD")) {
        request.getResponseHeaders().set("Content-Length", length);
      }
      request.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
      request.getResponseBody().write(bytes);
    }
    request.close();
  }

  private static void copy(Map<String, List<String>> headers, BiConsumer<String, String> to) {
    headers.forEach((name, values) -> {
      if (name != null && !OF_THE_CONNECTION.contains(name.toLowerCase(Locale.ROOT))) {
        values.forEach(value -> to.accept(name, value));
      }
    });
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdown();
  }
}
