// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The way to a member, for all others: passes on what comes for it, unless the network is out.
 *
 * <p>TCP tries an old connection again after an outage, but late. Here it never does.
 */
final class PeerProxy implements AutoCloseable {
  /** Where the member itself listens. */
  static final String MEMBER_HOST = "127.0.0.2";

  private static final int BACKLOG = 50;
  private static final int BUFFER_BYTES = 16 << 10;

  private final ServerSocket listener;
  private final InetAddress member;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final AtomicLong passed = new AtomicLong();
  private final AtomicInteger outages = new AtomicInteger();
  private volatile boolean out;

  /** Makes a link from this port of 127.0.0.1 to the same one of {@link #MEMBER_HOST}. */
  PeerProxy(int port) {
    try {
      this.member = InetAddress.getAllByName(MEMBER_HOST)[0];
      this.listener = new ServerSocket(port, BACKLOG, InetAddress.getAllByName("127.0.0.1")[0]);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot listen at port " + port, e);
    }
    start(this::accept);
  }

  /** From now on nothing passes, and nobody is told. */
  void cut() {
    out = true;
    outages.incrementAndGet();
  }

  /** From now on, new connections work. */
  void mend() {
    out = false;
  }

  /** In both directions. */
  long passedBytes() {
    return passed.get();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket from = listener.accept();
        sockets.add(from);
        int outage = outages.get();
        if (!out) {
          Socket to = new Socket(member, listener.getLocalPort());
          sockets.add(to);
          start(() -> pass(from, to, outage));
          start(() -> pass(to, from, outage));
        }
      } catch (IOException e) {
        // The member is down, or this was closed.
      }
    }
  }

  private void pass(Socket from, Socket to, int outage) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try {
      InputStream in = from.getInputStream();
      OutputStream output = to.getOutputStream();
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        if (outage == outages.get()) {
          output.write(buffer, 0, read);
          passed.addAndGet(read);
        }
      }
    } catch (IOException e) {
      // One of the two has ended the connection.
    }
    if (outage == outages.get()) {
      end(List.of(from, to));
    }
  }

  private static void end(List<Socket> ended) {
    for (Socket socket : ended) {
      try {
        socket.close();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot close a connection", e);
      }
    }
  }

  private static void start(Runnable task) {
    Thread thread = new Thread(task, "link");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close a link", e);
    }
    end(sockets);
  }
}
