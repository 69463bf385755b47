// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.EntropyRandom;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;
import java.security.SecureRandom;
import java.util.function.Function;
import org.bouncycastle.crypto.EncapsulatedSecretExtractor;
import org.bouncycastle.crypto.EncapsulatedSecretGenerator;
import org.bouncycastle.crypto.SecretWithEncapsulation;
import org.bouncycastle.crypto.kems.MLKEMExtractor;
import org.bouncycastle.crypto.kems.MLKEMGenerator;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.MLKEMPrivateKeyParameters;
import org.bouncycastle.pqc.crypto.xwing.XWingKEMExtractor;
import org.bouncycastle.pqc.crypto.xwing.XWingKEMGenerator;
import org.bouncycastle.pqc.crypto.xwing.XWingPrivateKeyParameters;

/** Key encapsulation: ML-KEM (FIPS 203), and X-Wing, which is ML-KEM-768 together with X25519. */
public final class Kem {
  private final KeyPairFormat format;
  private final Function<SecureRandom, EncapsulatedSecretGenerator> generator;
  private final Function<AsymmetricKeyParameter, EncapsulatedSecretExtractor> extractor;

  private Kem(
      KeyPairFormat format,
      Function<SecureRandom, EncapsulatedSecretGenerator> generator,
      Function<AsymmetricKeyParameter, EncapsulatedSecretExtractor> extractor) {
    this.format = format;
    this.generator = generator;
    this.extractor = extractor;
  }

  /** ML-KEM with the parameters of {@code format}. */
  public static Kem mlKem(KeyPairFormat format) {
    return new Kem(
        format, MLKEMGenerator::new, key -> new MLKEMExtractor((MLKEMPrivateKeyParameters) key));
  }

  /** X-Wing (draft-connolly-cfrg-xwing-kem). */
  public static Kem xWing() {
    return new Kem(
        KeyPairFormats.X_WING,
        XWingKEMGenerator::new,
        key -> new XWingKEMExtractor((XWingPrivateKeyParameters) key));
  }

  /** The public key that belongs to a private key, as SubjectPublicKeyInfo. */
  public byte[] publicKey(byte[] pkcs8) {
    return format.publicKey(pkcs8);
  }

  /** Receives a new secret and its ciphertext. */
  @FunctionalInterface
  public interface Receiver<R> {
    R receive(SecretBytes secret, byte[] ciphertext);
  }

  /**
   * Makes a secret for the owner of a public key.
   *
   * @throws InvalidCryptoInputException if the public key is malformed or of another kind
   */
  public <R> R encapsulate(byte[] publicKeyDer, EntropySource entropy, Receiver<R> receiver) {
    AsymmetricKeyParameter key = format.readPublic(publicKeyDer);
    SecretWithEncapsulation made =
        UntrustedInputGuard.read(
            () -> generator.apply(new EntropyRandom(entropy)).generateEncapsulated(key));
    return receiver.receive(SecretBytes.takeOwnership(made.getSecret()), made.getEncapsulation());
  }

  /**
   * The secret in a ciphertext.
   *
   * @throws InvalidCryptoInputException if the ciphertext has another length than all have
   */
  public SecretBytes decapsulate(byte[] pkcs8, byte[] ciphertext) {
    EncapsulatedSecretExtractor opener = extractor.apply(format.readPrivate(pkcs8));
    if (ciphertext.length != opener.getEncapsulationLength()) {
      throw new InvalidCryptoInputException();
    }
    return SecretBytes.takeOwnership(
        UntrustedInputGuard.read(() -> opener.extractSecret(ciphertext)));
  }
}
