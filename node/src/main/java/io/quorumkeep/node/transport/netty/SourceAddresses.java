// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** The address of a caller, as audit records and the conditions of grants have it. */
public final class SourceAddresses {
  private static final int MAX_LENGTH = 64;

  private SourceAddresses() {}

  public static String of(@Nullable SocketAddress address) {
    String text =
        address instanceof InetSocketAddress inet && inet.getAddress() != null
            ? inet.getAddress().getHostAddress() + ":" + inet.getPort()
            : String.valueOf(address);
    return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH);
  }
}
