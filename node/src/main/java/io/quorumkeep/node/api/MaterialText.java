// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.crypto.bc.TraditionalKeyFormat;
import java.util.Arrays;
import java.util.Base64;

/** Retrieved material as text, for a protocol that sends it so. */
public final class MaterialText {
  private MaterialText() {}

  /** A secret key in base64, or a private key in its traditional form. The caller overwrites it. */
  public static byte[] of(ByteString material, boolean isPrivateKey) {
    byte[] bytes = material.toByteArray();
    try {
      return isPrivateKey ? TraditionalKeyFormat.encode(bytes) : Base64.getEncoder().encode(bytes);
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }
}
