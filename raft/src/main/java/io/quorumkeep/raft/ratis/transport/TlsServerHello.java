// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import io.quorumkeep.tls.KeyExchange;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;

/** The first message of a server of TLS 1.3, which is not encrypted (RFC 8446, 4.1.3). */
final class TlsServerHello {
  private static final int HANDSHAKE_RECORD = 22;
  private static final int RECORD_HEADER_BYTES = 5;
  private static final int SERVER_HELLO = 2;

  /** After the headers of record and message, the version and the random number. */
  private static final int SESSION_ID_AT = RECORD_HEADER_BYTES + 4 + 2 + 32;

  /** The cipher suite, the compression and the length of the extensions. */
  private static final int BYTES_BEFORE_EXTENSIONS = 2 + 1 + 2;

  private static final int KEY_SHARE = 51;

  private TlsServerHello() {}

  /**
   * What the server chose. If it asks the client to say hello again, that message has the same
   * form, and names the same choice.
   *
   * @param sent the first bytes that the server sends; they stay unread
   */
  static KeyExchange keyExchange(ByteBuf sent) {
    ByteBuf hello = sent.slice();
    if (hello.capacity() <= SESSION_ID_AT
        || hello.getByte(0) != HANDSHAKE_RECORD
        || hello.getByte(RECORD_HEADER_BYTES) != SERVER_HELLO) {
      return KeyExchange.UNKNOWN;
    }
    int end = Math.min(hello.capacity(), RECORD_HEADER_BYTES + hello.getUnsignedShort(3));
    int at = SESSION_ID_AT + 1 + hello.getUnsignedByte(SESSION_ID_AT) + BYTES_BEFORE_EXTENSIONS;
    // Each extension begins with its type and its length, and a key share then with its group.
    for (; at + 6 <= end; at += 4 + hello.getUnsignedShort(at + 2)) {
      if (hello.getUnsignedShort(at) == KEY_SHARE) {
        return KeyExchange.numbered(hello.getUnsignedShort(at + 4));
      }
    }
    return KeyExchange.UNKNOWN;
  }
}
