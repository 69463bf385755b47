// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.common.Pkcs1;
import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.nio.ByteBuffer;

/** Writes the keys that the cluster computes with, in the formats of KMIP. */
final class KeyBlocks {
  // Values of Key Format Type.
  static final int RAW = 1;
  static final int OPAQUE = 2;
  private static final int PKCS_1 = 3;
  private static final int PKCS_8 = 4;
  private static final int X_509 = 5;
  private static final int TRANSPARENT_SYMMETRIC_KEY = 7;

  private KeyBlocks() {}

  /** The format that Get uses if the request names none, and that the Digest is of. */
  static int defaultFormat(KeyType type, boolean isPublic) {
    return type.algorithm() == KeyType.RSA ? PKCS_1 : storedFormat(type, isPublic);
  }

  private static int storedFormat(KeyType type, boolean isPublic) {
    if (!type.isPair()) {
      return RAW;
    }
    return isPublic ? X_509 : PKCS_8;
  }

  /**
   * The object with a copy of the material.
   *
   * @param wanted a Key Format Type, or 0 for the default
   */
  static Ttlv objectOf(KeyType type, boolean isPublic, ByteString material, int wanted) {
    int format = wanted == 0 ? defaultFormat(type, isPublic) : wanted;
    Ttlv value;
    if (format == storedFormat(type, isPublic)) {
      value = Ttlv.bytes(Tag.KEY_MATERIAL, material);
    } else if (format == PKCS_1 && type.algorithm() == KeyType.RSA) {
      ByteBuffer inner = Pkcs1.within(material.asReadOnlyByteBuffer());
      value = Ttlv.bytes(Tag.KEY_MATERIAL, UnsafeByteOperations.unsafeWrap(inner));
    } else if (format == TRANSPARENT_SYMMETRIC_KEY && !type.isPair()) {
      value = Ttlv.structure(Tag.KEY_MATERIAL, Ttlv.bytes(Tag.KEY, material));
    } else {
      throw unsupportedFormat();
    }
    return Ttlv.structure(
        type.objectType(isPublic).tag(),
        Ttlv.structure(
            Tag.KEY_BLOCK,
            Ttlv.enumeration(Tag.KEY_FORMAT_TYPE, format),
            Ttlv.structure(Tag.KEY_VALUE, value),
            Ttlv.enumeration(Tag.CRYPTOGRAPHIC_ALGORITHM, type.algorithm()),
            Ttlv.integer(
                Tag.CRYPTOGRAPHIC_LENGTH,
                type.isPair() ? type.bits() : material.size() * Byte.SIZE)));
  }

  static KmipException unsupportedFormat() {
    return ResultReason.KEY_FORMAT_TYPE_NOT_SUPPORTED.because(
        "the object is not available in this format; omit Key Format Type");
  }
}
