// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A header of HAProxy's PROXY protocol, in version 1 or 2. gRPC's copy of Netty has no decoder for
 * it.
 *
 * @param source null if the proxy speaks for itself, as in a health check
 */
record ProxyHeader(@Nullable InetSocketAddress source, int length) {
  private static final String V1 = "PROXY ";
  private static final int V1_MAX_BYTES = 107;
  private static final Pattern V1_TCP =
      Pattern.compile("PROXY TCP[46] ([0-9a-fA-F.:]+) [0-9a-fA-F.:]+ ([0-9]{1,5}) [0-9]{1,5}");

  private static final String V2 = "\r\n\r\n\0\r\nQUIT\n";
  private static final int V2_FIXED_BYTES = 16;
  private static final int V2_MAX_BYTES = 4_096;
  private static final int LOCAL = 0x20;
  private static final int PROXY = 0x21;
  private static final int UNSPECIFIED = 0;
  private static final int TCP4 = 0x11;
  private static final int TCP6 = 0x21;

  /**
   * Reads the first bytes of a connection. Null if it needs more.
   *
   * @throws IllegalArgumentException if they are no header
   */
  static @Nullable ProxyHeader parse(byte[] bytes) {
    String start =
        new String(bytes, 0, Math.min(bytes.length, V1_MAX_BYTES), StandardCharsets.ISO_8859_1);
    if (start.startsWith(V1)) {
      return text(start);
    }
    if (start.startsWith(V2)) {
      return bytes.length < V2_FIXED_BYTES
          ? null
          : binary(ByteBuffer.wrap(bytes).position(V2.length()));
    }
    require(V1.startsWith(start) || V2.startsWith(start), "is missing");
    return null;
  }

  private static @Nullable ProxyHeader text(String start) {
    int end = start.indexOf("\r\n");
    if (end < 0) {
      require(start.length() < V1_MAX_BYTES, "is too long");
      return null;
    }
    if (start.startsWith(V1 + "UNKNOWN")) {
      return new ProxyHeader(null, end + 2);
    }
    Matcher line = V1_TCP.matcher(start.substring(0, end));
    require(line.matches(), "is malformed");
    return of(
        NetUtil.createByteArrayFromIpAddressString(line.group(1)),
        Integer.parseInt(line.group(2)),
        end + 2);
  }

  private static @Nullable ProxyHeader binary(ByteBuffer in) {
    int command = in.get();
    int family = in.get();
    int length = V2_FIXED_BYTES + Short.toUnsignedInt(in.getShort());
    require(command == LOCAL || command == PROXY, "has an unknown version or command");
    require(length <= V2_MAX_BYTES, "is too long");
    if (in.limit() < length) {
      return null;
    }
    if (command == LOCAL || family == UNSPECIFIED) {
      return new ProxyHeader(null, length);
    }
    require(family == TCP4 || family == TCP6, "is not for TCP");
    byte[] address = new byte[family == TCP4 ? 4 : 16];
    int ports = V2_FIXED_BYTES + 2 * address.length;
    require(length >= ports + 2 * Short.BYTES, "is too short");
    in.get(address);
    return of(address, Short.toUnsignedInt(in.getShort(ports)), length);
  }

  private static ProxyHeader of(byte @Nullable [] address, int port, int length) {
    try {
      return new ProxyHeader(
          new InetSocketAddress(InetAddress.getByAddress(address), port), length);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("the PROXY header has no IP address", e);
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException("the PROXY header " + otherwise);
    }
  }
}
