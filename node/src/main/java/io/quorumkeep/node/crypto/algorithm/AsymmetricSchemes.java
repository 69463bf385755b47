// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.bc.DiffieHellman;
import io.quorumkeep.node.crypto.bc.Ecdsa;
import io.quorumkeep.node.crypto.bc.Ed25519Signatures;
import io.quorumkeep.node.crypto.bc.Hpke;
import io.quorumkeep.node.crypto.bc.Kem;
import io.quorumkeep.node.crypto.bc.KeyPairFormat;
import io.quorumkeep.node.crypto.bc.KeyPairFormats;
import io.quorumkeep.node.crypto.bc.MlDsa;
import io.quorumkeep.node.crypto.bc.PssEncoding;
import io.quorumkeep.node.crypto.bc.SlhDsa;
import java.util.List;
import java.util.stream.Stream;

/** The rows of {@link SchemeRegistry} for key pairs. */
final class AsymmetricSchemes {
  private static final String[] RSA = {"RSA_2048", "RSA_3072", "RSA_4096"};

  static final List<Scheme> ALL =
      List.of(
          new RsaOaep(SchemeId.of(5, "RSA-OAEP-SHA-256", RSA)),
          new HpkeEncryption(SchemeId.of(6, "HPKE-P256-AES-256-GCM", "EC_P256"), Hpke.P256),
          new HpkeEncryption(SchemeId.of(7, "HPKE-X25519-AES-256-GCM", "X25519"), Hpke.X25519),
          new KemEncryption(
              SchemeId.of(8, "X-Wing-AES-256-GCM", "X_WING_AES_256"), Kem.xWing(), 1120),
          pss(50, "SHA-256", PssEncoding.SHA_256, "RSA_2048", "RSA_3072", "RSA_4096"),
          pss(51, "SHA-384", PssEncoding.SHA_384, "RSA_3072", "RSA_2048", "RSA_4096"),
          pss(52, "SHA-512", PssEncoding.SHA_512, "RSA_4096", "RSA_2048", "RSA_3072"),
          pss(66, "SHA-224", PssEncoding.SHA_224, RSA),
          pkcs1(53, "SHA-256", RsaPkcs1.SHA_256, "RSA_2048", "RSA_3072", "RSA_4096"),
          pkcs1(54, "SHA-384", RsaPkcs1.SHA_384, "RSA_2048", "RSA_3072", "RSA_4096"),
          pkcs1(55, "SHA-512", RsaPkcs1.SHA_512, "RSA_4096", "RSA_2048", "RSA_3072"),
          pkcs1(67, "SHA-224", RsaPkcs1.SHA_224, RSA),
          ecdsa(56, "EC_P256", "SHA-256", KeyPairFormats.EC_P256),
          ecdsa(57, "EC_P384", "SHA-384", KeyPairFormats.EC_P384),
          ecdsa(58, "EC_P521", "SHA-512", KeyPairFormats.EC_P521),
          ecdsa(100, "EC_P256", "SHA-224", KeyPairFormats.EC_P256),
          ecdsa(101, "EC_P256", "SHA-384", KeyPairFormats.EC_P256),
          ecdsa(102, "EC_P256", "SHA-512", KeyPairFormats.EC_P256),
          ecdsa(103, "EC_P384", "SHA-224", KeyPairFormats.EC_P384),
          ecdsa(104, "EC_P384", "SHA-256", KeyPairFormats.EC_P384),
          ecdsa(105, "EC_P384", "SHA-512", KeyPairFormats.EC_P384),
          ecdsa(106, "EC_P521", "SHA-224", KeyPairFormats.EC_P521),
          ecdsa(107, "EC_P521", "SHA-256", KeyPairFormats.EC_P521),
          ecdsa(108, "EC_P521", "SHA-384", KeyPairFormats.EC_P521),
          ecdsa(109, "EC_SECP256K1", "SHA-256", KeyPairFormats.EC_SECP256K1),
          ecdsa(110, "EC_SECP256K1", "SHA-224", KeyPairFormats.EC_SECP256K1),
          ecdsa(111, "EC_SECP256K1", "SHA-384", KeyPairFormats.EC_SECP256K1),
          ecdsa(112, "EC_SECP256K1", "SHA-512", KeyPairFormats.EC_SECP256K1),
          new MessageSigning(
              SchemeId.of(59, "Ed25519", "ED25519"),
              Ed25519Signatures::sign,
              Ed25519Signatures::verify),
          mlDsa(60, "ML-DSA-44", "ML_DSA_44", MlDsa.ML_DSA_44),
          mlDsa(61, "ML-DSA-65", "ML_DSA_65", MlDsa.ML_DSA_65),
          mlDsa(62, "ML-DSA-87", "ML_DSA_87", MlDsa.ML_DSA_87),
          slhDsa(63, "SLH-DSA-SHA2-128s", "SLH_DSA_SHA2_128S", KeyPairFormats.SLH_DSA_SHA2_128S),
          slhDsa(64, "SLH-DSA-SHA2-192s", "SLH_DSA_SHA2_192S", KeyPairFormats.SLH_DSA_SHA2_192S),
          slhDsa(65, "SLH-DSA-SHA2-256s", "SLH_DSA_SHA2_256S", KeyPairFormats.SLH_DSA_SHA2_256S),
          ecdh(80, "ECDH-P256", "EC_P256", DiffieHellman.ecdh(KeyPairFormats.EC_P256)),
          ecdh(81, "ECDH-P384", "EC_P384", DiffieHellman.ecdh(KeyPairFormats.EC_P384)),
          ecdh(82, "ECDH-P521", "EC_P521", DiffieHellman.ecdh(KeyPairFormats.EC_P521)),
          ecdh(83, "X25519", "X25519", DiffieHellman.x25519()),
          kem(90, "ML-KEM-768", "ML_KEM_768", Kem.mlKem(KeyPairFormats.ML_KEM_768)),
          kem(91, "ML-KEM-1024", "ML_KEM_1024", Kem.mlKem(KeyPairFormats.ML_KEM_1024)),
          kem(92, "X-Wing", "X_WING", Kem.xWing()));

  private AsymmetricSchemes() {}

  private static Scheme pss(int number, String digest, PssEncoding encoding, String... keyLabels) {
    RsaPss pss = new RsaPss(encoding);
    return new DigestSigning(
        SchemeId.of(number, "RSA-PSS-" + digest, keyLabels),
        digest,
        pss::sign,
        pss::verify,
        pss::verifyAnySalt);
  }

  /** The plain RSA types come last, so that this is never their default. */
  private static Scheme pkcs1(int number, String digest, RsaPkcs1 pkcs1, String... sizes) {
    String[] keyLabels =
        Stream.concat(Stream.of(sizes).map(size -> size + "_PKCS1"), Stream.of(RSA))
            .toArray(String[]::new);
    return new DigestSigning(
        SchemeId.of(number, "RSA-PKCS1-" + digest, keyLabels), digest, pkcs1::sign, pkcs1::verify);
  }

  private static Scheme ecdsa(int number, String label, String digest, KeyPairFormat curve) {
    Ecdsa ecdsa = new Ecdsa(curve, digest);
    return new DigestSigning(
        SchemeId.of(number, "ECDSA-" + label.substring("EC_".length()) + "-" + digest, label),
        digest,
        ecdsa::sign,
        ecdsa::verify);
  }

  private static Scheme mlDsa(int number, String name, String label, MlDsa signatures) {
    return new MessageSigning(
        SchemeId.of(number, name, label), signatures::sign, signatures::verify);
  }

  private static Scheme slhDsa(int number, String name, String label, KeyPairFormat format) {
    SlhDsa signatures = new SlhDsa(format);
    return new MessageSigning(
        SchemeId.of(number, name, label), signatures::sign, signatures::verify);
  }

  private static Scheme ecdh(int number, String name, String label, DiffieHellman agreement) {
    return new DiffieHellmanAgreement(SchemeId.of(number, name, label), agreement);
  }

  private static Scheme kem(int number, String name, String label, Kem kem) {
    return new KemEncapsulation(SchemeId.of(number, name, label), kem);
  }
}
