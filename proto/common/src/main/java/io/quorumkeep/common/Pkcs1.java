// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.common;

import java.nio.ByteBuffer;

/** Finds the PKCS#1 form of an RSA key within its usual DER form, without copying it. */
public final class Pkcs1 {
  private static final int BIT_STRING = 3;
  private static final int OCTET_STRING = 4;

  private Pkcs1() {}

  /** Of a key that was checked before: a PKCS#8 private key, or a SubjectPublicKeyInfo. */
  public static ByteBuffer within(ByteBuffer der) {
    ByteBuffer in = der.slice();
    in.get();
    length(in);
    while (true) {
      int tag = in.get();
      int length = length(in);
      if (tag == OCTET_STRING) {
        return in.slice(in.position(), length);
      }
      if (tag == BIT_STRING) {
        return in.slice(in.position() + 1, length - 1);
      }
      in.position(in.position() + length);
    }
  }

  private static int length(ByteBuffer in) {
    int first = in.get();
    int length = first >= 0 ? first : 0;
    for (int i = 0; first < 0 && i < (first & Byte.MAX_VALUE); i++) {
      length = length << Byte.SIZE | Byte.toUnsignedInt(in.get());
    }
    return length;
  }
}
