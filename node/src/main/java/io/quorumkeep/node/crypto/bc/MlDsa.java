// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.EntropyRandom;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import java.util.Arrays;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.signers.MLDSASigner;
import org.bouncycastle.crypto.signers.mldsa.MLDSAEngine;

/** ML-DSA (FIPS 204), hedged, over messages and with an empty context. */
public final class MlDsa {
  public static final MlDsa ML_DSA_44 =
      new MlDsa(KeyPairFormats.ML_DSA_44, MLDSAParameters.ml_dsa_44);
  public static final MlDsa ML_DSA_65 =
      new MlDsa(KeyPairFormats.ML_DSA_65, MLDSAParameters.ml_dsa_65);
  public static final MlDsa ML_DSA_87 =
      new MlDsa(KeyPairFormats.ML_DSA_87, MLDSAParameters.ml_dsa_87);

  private static final byte[] NO_CONTEXT = {};

  private final KeyPairFormat format;
  private final MLDSAParameters parameters;

  private MlDsa(KeyPairFormat format, MLDSAParameters parameters) {
    this.format = format;
    this.parameters = parameters;
  }

  /**
   * Signs a message. This calls the engine of the library and not its signer: that one takes a key
   * only as an object that computes its public half again, which takes a third as long as to sign,
   * and whose parts cannot be wiped.
   */
  public byte[] sign(byte[] pkcs8, EntropySource entropy, byte[] message) {
    MLDSAEngine engine = MLDSAEngine.getInstance(parameters, new EntropyRandom(entropy));
    byte[] key = expanded(pkcs8);
    int s1 = engine.getDilithiumL() * engine.getDilithiumPolyEtaPackedBytes();
    int s2 = engine.getDilithiumK() * engine.getDilithiumPolyEtaPackedBytes();
    int t0 = engine.getDilithiumK() * MLDSAEngine.DilithiumPolyT0PackedBytes;
    // FIPS 204, algorithm 24: rho, K, tr, s1, s2, t0.
    byte[][] parts =
        split(key, MLDSAEngine.SeedBytes, MLDSAEngine.SeedBytes, MLDSAEngine.TrBytes, s1, s2, t0);
    try {
      engine.initSign(parts[2], /* isPreHash= */ false, NO_CONTEXT);
      return engine.signInternal(
          message,
          message.length,
          parts[0],
          parts[1],
          parts[5],
          parts[3],
          parts[4],
          entropy.bytes(MLDSAEngine.RndBytes));
    } finally {
      Arrays.fill(key, (byte) 0);
      for (byte[] part : parts) {
        Arrays.fill(part, (byte) 0);
      }
    }
  }

  /** The private key in full: as it stands there, or computed from its seed. */
  private byte[] expanded(byte[] pkcs8) {
    return format.secretOf(pkcs8) instanceof ASN1OctetString full
        ? full.getOctets()
        : ((MLDSAPrivateKeyParameters) format.readPrivate(pkcs8)).getEncoded();
  }

  private static byte[][] split(byte[] whole, int... lengths) {
    if (Arrays.stream(lengths).sum() != whole.length) {
      throw new CryptoException("an ML-DSA private key must have " + whole.length + " bytes");
    }
    byte[][] parts = new byte[lengths.length][];
    int at = 0;
    for (int i = 0; i < lengths.length; i++) {
      parts[i] = Arrays.copyOfRange(whole, at, at + lengths[i]);
      at += lengths[i];
    }
    return parts;
  }

  /** Whether {@code signature} is one of this message. */
  public boolean verify(byte[] publicKeyDer, byte[] message, byte[] signature) {
    try {
      MLDSASigner signer = new MLDSASigner();
      signer.init(/* forSigning= */ false, format.readPublic(publicKeyDer));
      signer.update(message, 0, message.length);
      return UntrustedInputGuard.read(() -> signer.verifySignature(signature));
    } catch (InvalidCryptoInputException e) {
      return false;
    }
  }
}
