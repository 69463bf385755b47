// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.jca;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.Signature;
import io.quorumkeep.client.VersionedPublicKey;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.interfaces.ECKey;
import java.security.interfaces.EdECKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.RSAKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stands for a private key that never leaves the cluster. It works wherever a {@link PrivateKey} is
 * only given to a {@link java.security.Signature}, once {@link QuorumkeepProvider} is installed.
 *
 * <pre>{@code
 * Security.addProvider(new QuorumkeepProvider());
 * KeyPair pair = RemotePrivateKey.pair(client, "namespaces/pay/keys/receipts");
 * Signature signature = Signature.getInstance("SHA256withECDSA");
 * signature.initSign(pair.getPrivate());
 * }</pre>
 *
 * <p>It belongs to one version. After a rotation it signs no longer, because nobody could verify
 * its signatures with the public key that it has; ask for the pair again.
 */
public sealed class RemotePrivateKey implements PrivateKey {
  private static final long serialVersionUID = 1;

  private final transient QuorumkeepClient client;
  private final transient SigningScheme scheme;
  private final String algorithm;
  private final String version;

  private RemotePrivateKey(
      QuorumkeepClient client, SigningScheme scheme, String algorithm, String version) {
    this.client = client;
    this.scheme = scheme;
    this.algorithm = algorithm;
    this.version = version;
  }

  /**
   * The current version of a key pair. The client stays the caller's to close, after the last
   * signature.
   *
   * @throws InvalidKeyException if keys of this kind do not sign
   * @throws GeneralSecurityException if no provider of this Java knows such public keys
   */
  public static KeyPair pair(QuorumkeepClient client, String key) throws GeneralSecurityException {
    VersionedPublicKey found = client.publicKey(key);
    SigningScheme scheme =
        SigningScheme.ALL.stream()
            .filter(each -> each.kind().equals(found.algorithm()))
            .findFirst()
            .orElseThrow(() ->
                new InvalidKeyException(
                    key + " cannot sign: its key type is " + found.algorithm()));
    PublicKey publicKey =
        KeyFactory.getInstance(scheme.keyAlgorithm())
            .generatePublic(new X509EncodedKeySpec(found.der()));
    RemotePrivateKey remote =
        new RemotePrivateKey(client, scheme, publicKey.getAlgorithm(), found.keyVersion());
    return new KeyPair(publicKey, remote.like(publicKey));
  }

  /** Programs ask a private key for its size and curve, which its public key has too. */
  private RemotePrivateKey like(PublicKey publicKey) {
    if (publicKey instanceof RSAKey rsa) {
      return new Rsa(this, rsa.getModulus());
    }
    if (publicKey instanceof ECKey ec) {
      return new Ec(this, ec.getParams());
    }
    return publicKey instanceof EdECKey edwards ? new Edwards(this, edwards.getParams()) : this;
  }

  private RemotePrivateKey(RemotePrivateKey other) {
    this(other.client, other.scheme, other.algorithm, other.version);
  }

  SigningScheme scheme() {
    return scheme;
  }

  /** Signs a message, or its digest if the scheme has one. */
  byte[] sign(byte[] input) throws SignatureException {
    String key = version.substring(0, version.indexOf("/versions/"));
    Signature signature;
    try {
      signature = scheme.digest() == null ? client.sign(key, input) : client.signDigest(key, input);
    } catch (QuorumkeepException e) {
      throw new SignatureException(e.getMessage(), e);
    }
    if (!signature.keyVersion().equals(version)) {
      throw new SignatureException(
          "the key was rotated and now signs as " + signature.keyVersion() + "; fetch it again");
    }
    return signature.bytes();
  }

  /** The full name of the version, which the signatures belong to. */
  public String version() {
    return version;
  }

  @Override
  public String getAlgorithm() {
    return algorithm;
  }

  /** None: the key is not here. */
  @Override
  public @Nullable String getFormat() {
    return null;
  }

  /** None: the key is not here. */
  @Override
  public byte @Nullable [] getEncoded() {
    return null;
  }

  @Override
  public String toString() {
    return version;
  }

  private void writeObject(ObjectOutputStream unused) throws NotSerializableException {
    throw new NotSerializableException("a remote key is bound to its connection");
  }

  private static final class Rsa extends RemotePrivateKey implements RSAKey {
    private static final long serialVersionUID = 1;

    private final BigInteger modulus;

    Rsa(RemotePrivateKey key, BigInteger modulus) {
      super(key);
      this.modulus = modulus;
    }

    @Override
    public BigInteger getModulus() {
      return modulus;
    }

    /** With these alone, whatever the certificate allows. */
    @Override
    public @Nullable AlgorithmParameterSpec getParams() {
      return scheme().parameters();
    }
  }

  private static final class Ec extends RemotePrivateKey implements ECKey {
    private static final long serialVersionUID = 1;

    private final transient ECParameterSpec curve;

    Ec(RemotePrivateKey key, ECParameterSpec curve) {
      super(key);
      this.curve = curve;
    }

    @Override
    public ECParameterSpec getParams() {
      return curve;
    }
  }

  private static final class Edwards extends RemotePrivateKey implements EdECPrivateKey {
    private static final long serialVersionUID = 1;

    private final transient NamedParameterSpec curve;

    Edwards(RemotePrivateKey key, NamedParameterSpec curve) {
      super(key);
      this.curve = curve;
    }

    @Override
    public NamedParameterSpec getParams() {
      return curve;
    }

    /** None: the key is not here. */
    @Override
    public Optional<byte[]> getBytes() {
      return Optional.empty();
    }
  }
}
