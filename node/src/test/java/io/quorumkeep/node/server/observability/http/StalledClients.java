// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Clients that each send something, and then neither read nor go. */
public final class StalledClients implements AutoCloseable {
  private static final int SMALL_BUFFER = 1024;

  private final int port;
  private final List<Socket> sockets = new ArrayList<>();

  public StalledClients(int port) {
    this.port = port;
  }

  public Socket send(String text) throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(SMALL_BUFFER);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    socket.getOutputStream().write(text.getBytes(US_ASCII));
    return socket;
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
