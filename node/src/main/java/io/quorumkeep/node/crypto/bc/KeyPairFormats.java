// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import java.security.SecureRandom;
import java.util.Arrays;
import org.bouncycastle.asn1.ASN1BitString;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.AsymmetricCipherKeyPairGenerator;
import org.bouncycastle.crypto.KeyGenerationParameters;
import org.bouncycastle.crypto.generators.ECKeyPairGenerator;
import org.bouncycastle.crypto.generators.MLDSAKeyPairGenerator;
import org.bouncycastle.crypto.generators.MLKEMKeyPairGenerator;
import org.bouncycastle.crypto.generators.SLHDSAKeyPairGenerator;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECKeyGenerationParameters;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.MLDSAKeyGenerationParameters;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLKEMKeyGenerationParameters;
import org.bouncycastle.crypto.params.MLKEMParameters;
import org.bouncycastle.crypto.params.MLKEMPrivateKeyParameters;
import org.bouncycastle.crypto.params.SLHDSAKeyGenerationParameters;
import org.bouncycastle.crypto.params.SLHDSAParameters;
import org.bouncycastle.crypto.params.SLHDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.X25519PrivateKeyParameters;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.pqc.crypto.xwing.XWingKeyGenerationParameters;
import org.bouncycastle.pqc.crypto.xwing.XWingKeyPairGenerator;
import org.bouncycastle.pqc.crypto.xwing.XWingPrivateKeyParameters;
import org.jspecify.annotations.Nullable;

/** The formats of all kinds of key pairs but RSA. Post-quantum keys are stored as their seeds. */
public final class KeyPairFormats {
  public static final KeyPairFormat EC_P256 = ec("1.2.840.10045.3.1.7");
  public static final KeyPairFormat EC_P384 = ec("1.3.132.0.34");
  public static final KeyPairFormat EC_P521 = ec("1.3.132.0.35");
  public static final KeyPairFormat EC_SECP256K1 = ec("1.3.132.0.10");

  public static final KeyPairFormat ED25519 =
      new KeyPairFormat(
          algorithm("1.3.101.112"),
          Ed25519PrivateKeyParameters::new,
          key -> ((Ed25519PrivateKeyParameters) key).generatePublicKey(),
          KeyPairFormats::besideKey,
          /* expander= */ null);

  public static final KeyPairFormat X25519 =
      new KeyPairFormat(
          algorithm("1.3.101.110"),
          X25519PrivateKeyParameters::new,
          key -> ((X25519PrivateKeyParameters) key).generatePublicKey(),
          KeyPairFormats::besideKey,
          /* expander= */ null);

  public static final KeyPairFormat ML_KEM_768 =
      mlKem("2.16.840.1.101.3.4.4.2", MLKEMParameters.ml_kem_768);
  public static final KeyPairFormat ML_KEM_1024 =
      mlKem("2.16.840.1.101.3.4.4.3", MLKEMParameters.ml_kem_1024);

  public static final KeyPairFormat X_WING =
      new KeyPairFormat(
          algorithm("1.3.6.1.4.1.62253.25722"),
          random -> generate(new XWingKeyPairGenerator(), new XWingKeyGenerationParameters(random)),
          key -> ((XWingPrivateKeyParameters) key).getPublicKeyParameters(),
          KeyPairFormats::besideKey,
          /* expander= */ null);

  public static final KeyPairFormat ML_DSA_44 =
      mlDsa("2.16.840.1.101.3.4.3.17", MLDSAParameters.ml_dsa_44);
  public static final KeyPairFormat ML_DSA_65 =
      mlDsa("2.16.840.1.101.3.4.3.18", MLDSAParameters.ml_dsa_65);
  public static final KeyPairFormat ML_DSA_87 =
      mlDsa("2.16.840.1.101.3.4.3.19", MLDSAParameters.ml_dsa_87);

  public static final KeyPairFormat SLH_DSA_SHA2_128S =
      slhDsa("2.16.840.1.101.3.4.3.20", SLHDSAParameters.sha2_128s);
  public static final KeyPairFormat SLH_DSA_SHA2_192S =
      slhDsa("2.16.840.1.101.3.4.3.22", SLHDSAParameters.sha2_192s);
  public static final KeyPairFormat SLH_DSA_SHA2_256S =
      slhDsa("2.16.840.1.101.3.4.3.24", SLHDSAParameters.sha2_256s);

  private KeyPairFormats() {}

  private static KeyPairFormat ec(String curveIdentifier) {
    ASN1ObjectIdentifier curve = new ASN1ObjectIdentifier(curveIdentifier);
    ECNamedDomainParameters domain = ECNamedDomainParameters.lookup(curve);
    return new KeyPairFormat(
        new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve),
        random -> generate(new ECKeyPairGenerator(), new ECKeyGenerationParameters(domain, random)),
        key ->
            new ECPublicKeyParameters(
                new FixedPointCombMultiplier()
                    .multiply(domain.getG(), ((ECPrivateKeyParameters) key).getD()),
                domain),
        info -> bytes(ECPrivateKey.getInstance(info.parsePrivateKey()).getPublicKey()),
        /* expander= */ null);
  }

  private static KeyPairFormat mlKem(String identifier, MLKEMParameters parameters) {
    return new KeyPairFormat(
        algorithm(identifier),
        random -> {
          AsymmetricKeyParameter key =
              generate(
                  new MLKEMKeyPairGenerator(),
                  new MLKEMKeyGenerationParameters(random, parameters));
          return ((MLKEMPrivateKeyParameters) key)
              .withPreferredFormat(MLKEMPrivateKeyParameters.SEED_ONLY);
        },
        key -> {
          MLKEMPrivateKeyParameters expanded = (MLKEMPrivateKeyParameters) key;
          requireSeed(expanded.getSeed());
          return expanded.getPublicKeyParameters();
        },
        KeyPairFormats::besideKey,
        key ->
            ((MLKEMPrivateKeyParameters) key)
                .withPreferredFormat(MLKEMPrivateKeyParameters.EXPANDED_KEY));
  }

  private static KeyPairFormat mlDsa(String identifier, MLDSAParameters parameters) {
    return new KeyPairFormat(
        algorithm(identifier),
        random -> {
          AsymmetricKeyParameter key =
              generate(
                  new MLDSAKeyPairGenerator(),
                  new MLDSAKeyGenerationParameters(random, parameters));
          return ((MLDSAPrivateKeyParameters) key)
              .withPreferredFormat(MLDSAPrivateKeyParameters.SEED_ONLY);
        },
        key -> {
          MLDSAPrivateKeyParameters expanded = (MLDSAPrivateKeyParameters) key;
          requireSeed(expanded.getSeed());
          return expanded.getPublicKeyParameters();
        },
        KeyPairFormats::besideKey,
        key ->
            ((MLDSAPrivateKeyParameters) key)
                .withPreferredFormat(MLDSAPrivateKeyParameters.EXPANDED_KEY));
  }

  /** The public key stands in the last half of the private one. To compute it takes long. */
  private static KeyPairFormat slhDsa(String identifier, SLHDSAParameters parameters) {
    return new KeyPairFormat(
        algorithm(identifier),
        random ->
            generate(
                new SLHDSAKeyPairGenerator(),
                new SLHDSAKeyGenerationParameters(random, parameters)),
        key -> {
          SLHDSAPrivateKeyParameters secret = (SLHDSAPrivateKeyParameters) key;
          SLHDSAKeyPairGenerator again = new SLHDSAKeyPairGenerator();
          again.init(new SLHDSAKeyGenerationParameters(new SecureRandom(), parameters));
          return again
              .internalGenerateKeyPair(secret.getSeed(), secret.getPrf(), secret.getPublicSeed())
              .getPublic();
        },
        info -> {
          byte[] secret = info.getPrivateKey().getOctets();
          return Arrays.copyOfRange(secret, secret.length / 2, secret.length);
        },
        /* expander= */ null);
  }

  private static AlgorithmIdentifier algorithm(String identifier) {
    return new AlgorithmIdentifier(new ASN1ObjectIdentifier(identifier));
  }

  private static AsymmetricKeyParameter generate(
      AsymmetricCipherKeyPairGenerator generator, KeyGenerationParameters parameters) {
    generator.init(parameters);
    return generator.generateKeyPair().getPrivate();
  }

  private static void requireSeed(byte @Nullable [] seed) {
    if (seed == null) {
      throw new IllegalArgumentException("a private key without its seed");
    }
  }

  private static byte @Nullable [] besideKey(PrivateKeyInfo info) {
    return bytes(info.getPublicKeyData());
  }

  private static byte @Nullable [] bytes(@Nullable ASN1BitString bits) {
    return bits == null ? null : bits.getOctets();
  }
}
