// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.protobuf.ByteString;
import java.math.BigInteger;

/**
 * A JSON Web Signature has the two numbers of ECDSA side by side (RFC 7518, section 3.4), and the
 * gateway has them in DER. The width is the bytes of one number.
 */
final class JwsSignatures {
  private static final int SEQUENCE = 0x30;
  private static final int INTEGER = 0x02;
  private static final int ONE_BYTE_OF_LENGTH = 0x81;

  private JwsSignatures() {}

  /** Converts a signature that the gateway made. */
  static ByteString fromDer(ByteString der, int width) {
    byte[] pair = new byte[2 * width];
    int at = Byte.toUnsignedInt(der.byteAt(1)) == ONE_BYTE_OF_LENGTH ? 3 : 2;
    for (int end = width; end <= pair.length; end += width) {
      int length = der.byteAt(at + 1);
      at += 2 + length;
      int digits = Math.min(length, width);
      der.substring(at - digits, at).copyTo(pair, end - digits);
    }
    return ByteString.copyFrom(pair);
  }

  /** Converts what a caller gave. What has the wrong length becomes a signature of nothing. */
  static ByteString toDer(ByteString pair, int width) {
    if (pair.size() != 2 * width) {
      return ByteString.EMPTY;
    }
    return tagged(
        SEQUENCE, integer(pair.substring(0, width)).concat(integer(pair.substring(width))));
  }

  private static ByteString integer(ByteString digits) {
    return tagged(
        INTEGER, ByteString.copyFrom(new BigInteger(1, digits.toByteArray()).toByteArray()));
  }

  private static ByteString tagged(int tag, ByteString content) {
    byte length = (byte) content.size();
    byte[] head =
        content.size() <= Byte.MAX_VALUE
            ? new byte[] {(byte) tag, length}
            : new byte[] {(byte) tag, (byte) ONE_BYTE_OF_LENGTH, length};
    return ByteString.copyFrom(head).concat(content);
  }
}
