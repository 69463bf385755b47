// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.EntropyRandom;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.InvalidMaterialException;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.crypto.util.PublicKeyFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.jspecify.annotations.Nullable;

/**
 * How key pairs of one kind are made, and read from PKCS#8 and SubjectPublicKeyInfo. {@link
 * KeyPairFormats} has them all.
 *
 * <p>Private keys were made here or passed {@link #check}, so one that cannot be read is a fault
 * and no bad input. Public keys come from anybody.
 */
public final class KeyPairFormat {
  private final AlgorithmIdentifier algorithm;
  private final Function<SecureRandom, AsymmetricKeyParameter> generator;
  private final UnaryOperator<AsymmetricKeyParameter> publicPart;
  private final Embedded embedded;
  private final @Nullable UnaryOperator<AsymmetricKeyParameter> expander;

  /**
   * A format.
   *
   * @param algorithm what stands in both structures
   * @param generator makes a private key
   * @param publicPart computes the public key from the secret alone
   * @param embedded finds the public key in PKCS#8
   * @param expander makes a private key that is written in full. Null if all of them are; else they
   *     are written as seeds, from which much has to be computed before each use
   */
  KeyPairFormat(
      AlgorithmIdentifier algorithm,
      Function<SecureRandom, AsymmetricKeyParameter> generator,
      UnaryOperator<AsymmetricKeyParameter> publicPart,
      Embedded embedded,
      @Nullable UnaryOperator<AsymmetricKeyParameter> expander) {
    this.algorithm = algorithm;
    this.generator = generator;
    this.publicPart = publicPart;
    this.embedded = embedded;
    this.expander = expander;
  }

  /** Finds the public key that stands in a private key, if there is one. */
  @FunctionalInterface
  interface Embedded {
    byte @Nullable [] find(PrivateKeyInfo info) throws IOException;
  }

  /** A new key pair, as PKCS#8. The caller wipes it. */
  public byte[] generate(EntropySource entropy) {
    return write(generator.apply(new EntropyRandom(entropy)));
  }

  /** The same private key, written in full instead of as a seed. Null if it is already. */
  public byte @Nullable [] expand(byte[] pkcs8) {
    return expander == null ? null : write(expander.apply(readPrivate(pkcs8)));
  }

  private static byte[] write(AsymmetricKeyParameter key) {
    try {
      return PrivateKeyInfoFactory.createPrivateKeyInfo(key).getEncoded();
    } catch (IOException e) {
      throw new CryptoException("a private key cannot be written", e);
    }
  }

  /** The public key that belongs to a private key, as SubjectPublicKeyInfo. */
  public byte[] publicKey(byte[] pkcs8) {
    return own(() -> publicInfo(info(pkcs8)).getEncoded());
  }

  /** The same private key in the first version of PKCS#8, which has no place for a public key. */
  public byte[] withoutPublicKey(byte[] pkcs8) {
    return own(
        () -> new PrivateKeyInfo(algorithm, info(pkcs8).getPrivateKey().getOctets()).getEncoded());
  }

  /**
   * Checks a private key that somebody brings along.
   *
   * @throws InvalidMaterialException if it is malformed, of another kind, or holds a public key
   *     that is not its own
   */
  public void check(byte[] pkcs8) {
    boolean fits;
    try {
      fits = UntrustedInputGuard.read(() -> publicInfo(info(pkcs8)).equals(computed(info(pkcs8))));
    } catch (InvalidCryptoInputException e) {
      throw new InvalidMaterialException(
          "this is not a PKCS#8 private key of this type; post-quantum keys need their seed");
    }
    if (!fits) {
      throw new InvalidMaterialException("the public key in it belongs to another private key");
    }
  }

  /** Reads a private key of the cluster. */
  AsymmetricKeyParameter readPrivate(byte[] pkcs8) {
    return own(() -> PrivateKeyFactory.createKey(info(pkcs8)));
  }

  /** What stands in the structure as the private key itself. */
  ASN1Encodable secretOf(byte[] pkcs8) {
    return own(() -> info(pkcs8).parsePrivateKey());
  }

  /** The bare public key of a private key of the cluster, neither checked nor unpacked. */
  byte[] rawPublicOf(byte[] pkcs8) {
    return own(() -> publicInfo(info(pkcs8)).getPublicKeyData().getOctets());
  }

  /** Reads the public key of a private key of the cluster. */
  AsymmetricKeyParameter readPublicOf(byte[] pkcs8) {
    return own(() -> PublicKeyFactory.createKey(publicInfo(info(pkcs8))));
  }

  /**
   * Reads a public key of anybody.
   *
   * @throws InvalidCryptoInputException if it is malformed or of another kind
   */
  AsymmetricKeyParameter readPublic(byte[] subjectPublicKeyInfo) {
    return UntrustedInputGuard.read(() -> {
      SubjectPublicKeyInfo info = SubjectPublicKeyInfo.getInstance(subjectPublicKeyInfo);
      expect(info.getAlgorithm());
      return PublicKeyFactory.createKey(info);
    });
  }

  private SubjectPublicKeyInfo publicInfo(PrivateKeyInfo info) throws IOException {
    byte[] found = embedded.find(info);
    return found == null ? computed(info) : new SubjectPublicKeyInfo(algorithm, found);
  }

  private SubjectPublicKeyInfo computed(PrivateKeyInfo info) throws IOException {
    return SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(
        publicPart.apply(PrivateKeyFactory.createKey(info)));
  }

  private PrivateKeyInfo info(byte[] pkcs8) throws IOException {
    PrivateKeyInfo info = PrivateKeyInfo.getInstance(pkcs8);
    expect(info.getPrivateKeyAlgorithm());
    return info;
  }

  private void expect(AlgorithmIdentifier found) throws IOException {
    if (!algorithm.equals(found)) {
      throw new IOException("another algorithm");
    }
  }

  private static <T> T own(UntrustedInputGuard.Reader<T> reader) {
    try {
      return UntrustedInputGuard.read(reader);
    } catch (InvalidCryptoInputException e) {
      throw new CryptoException("the material of a key pair cannot be read");
    }
  }
}
