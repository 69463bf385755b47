// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.CryptoException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;

/** Private keys as text, in the forms from before PKCS#8 that Vault exports. */
public final class TraditionalKeyFormat {
  private static final int PEM_LINE = 64;

  private TraditionalKeyFormat() {}

  /**
   * PKCS#1 or SEC 1 in PEM, or for Ed25519 the seed and the public key in base64. Other keys stay
   * PKCS#8, in PEM. The caller overwrites the result.
   */
  public static byte[] encode(byte[] pkcs8) {
    try {
      AsymmetricKeyParameter key = PrivateKeyFactory.createKey(pkcs8);
      if (key instanceof Ed25519PrivateKeyParameters seed) {
        byte[] both = new byte[2 * Ed25519PrivateKeyParameters.KEY_SIZE];
        seed.encode(both, 0);
        seed.generatePublicKey().encode(both, Ed25519PrivateKeyParameters.KEY_SIZE);
        return base64(Base64.getEncoder(), both);
      }
      if (!(key instanceof RSAKeyParameters || key instanceof ECPrivateKeyParameters)) {
        return pem("PRIVATE KEY", pkcs8.clone());
      }
      // Written again, because an imported key may lack its curve in the inner structure.
      byte[] inner = PrivateKeyInfoFactory.createPrivateKeyInfo(key).getPrivateKey().getOctets();
      return pem(key instanceof RSAKeyParameters ? "RSA PRIVATE KEY" : "EC PRIVATE KEY", inner);
    } catch (IOException e) {
      throw new CryptoException("a private key cannot be written", e);
    }
  }

  private static byte[] pem(String label, byte[] der) {
    byte[] begin = ("-----BEGIN " + label + "-----\n").getBytes(StandardCharsets.US_ASCII);
    byte[] end = ("\n-----END " + label + "-----\n").getBytes(StandardCharsets.US_ASCII);
    byte[] lines = base64(Base64.getMimeEncoder(PEM_LINE, new byte[] {'\n'}), der);
    byte[] text =
        ByteBuffer.allocate(begin.length + lines.length + end.length)
            .put(begin)
            .put(lines)
            .put(end)
            .array();
    Arrays.fill(lines, (byte) 0);
    return text;
  }

  /** Overwrites the secret. */
  private static byte[] base64(Base64.Encoder encoder, byte[] secret) {
    byte[] text = encoder.encode(secret);
    Arrays.fill(secret, (byte) 0);
    return text;
  }
}
