// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import static io.quorumkeep.it.vectors.SchemeLookup.hex;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumkeep.node.crypto.SecretBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/**
 * Reads the JSON files of the project Wycheproof. The type of a group says which fields its cases
 * have.
 */
final class WycheproofReader {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Map<String, Reader> READERS =
      Map.ofEntries(
          Map.entry("AeadTest", WycheproofReader::aead),
          Map.entry("MacTest", WycheproofReader::mac),
          Map.entry("KeywrapTest", WycheproofReader::wrap),
          Map.entry("HkdfTest", WycheproofReader::derive),
          Map.entry("EcdhTest", WycheproofReader::ecdh),
          Map.entry("XdhComp", WycheproofReader::xdh),
          Map.entry("EcdsaVerify", WycheproofReader::ecdsa),
          Map.entry("EddsaVerify", WycheproofReader::eddsa),
          Map.entry("RsassaPssVerify", WycheproofReader::pss),
          Map.entry("RsassaPkcs1Verify", WycheproofReader::pkcs1),
          Map.entry("RsaesOaepDecrypt", WycheproofReader::oaep),
          Map.entry("MLKEMTest", WycheproofReader::mlKem),
          Map.entry("MlDsaVerify", WycheproofReader::mlDsaVerify),
          Map.entry("MlDsaSign", WycheproofReader::mlDsaSign));

  private WycheproofReader() {}

  /** Runs one case: whether its result is right. */
  private interface Reader {
    boolean isRight(Case test);
  }

  /** A case with its group and the algorithm of its file. */
  private record Case(String algorithm, JsonNode group, JsonNode test) {
    byte[] bytes(String field) {
      return hex(test.path(field).asText());
    }

    byte[] ofGroup(String field) {
      return hex(group.path(field).asText());
    }

    String text(String field) {
      return group.path(field).asText();
    }

    int number(String field) {
      return group.path(field).asInt();
    }

    VectorResults.Expected expected() {
      return VectorResults.Expected.valueOf(test.path("result").asText().toUpperCase(Locale.ROOT));
    }
  }

  static void run(Path file, VectorResults tally) throws IOException {
    run(JSON.readTree(file.toFile()), tally);
  }

  static void run(JsonNode file, VectorResults tally) {
    String algorithm = file.path("algorithm").asText();
    for (JsonNode group : file.path("testGroups")) {
      String type = group.path("type").asText();
      Reader reader = READERS.get(type);
      for (JsonNode test : group.path("tests")) {
        Case each = new Case(algorithm, group, test);
        tally.evaluate(
            "tcId " + test.path("tcId").asText(),
            each.expected(),
            () -> {
              if (reader == null) {
                throw new UnsupportedVectorException("no reader for " + type);
              }
              return reader.isRight(each);
            });
      }
    }
  }

  private static boolean aead(Case test) {
    return SecretKeyVectors.aead(
        test.algorithm(),
        test.expected(),
        test.bytes("key"),
        test.bytes("iv"),
        test.bytes("aad"),
        test.bytes("msg"),
        test.bytes("ct"),
        test.bytes("tag"));
  }

  private static boolean mac(Case test) {
    return SecretKeyVectors.mac(
        test.algorithm(),
        test.bytes("key"),
        test.bytes("msg"),
        test.bytes("tag"),
        test.number("tagSize"));
  }

  private static boolean wrap(Case test) {
    return SecretKeyVectors.wrap(
        test.algorithm(), test.expected(), test.bytes("key"), test.bytes("msg"), test.bytes("ct"));
  }

  private static boolean derive(Case test) {
    return SecretKeyVectors.derive(
        test.algorithm(),
        test.bytes("ikm"),
        test.bytes("salt"),
        test.bytes("info"),
        test.test().path("size").asInt(),
        test.bytes("okm"));
  }

  private static boolean ecdh(Case test) {
    UnsupportedVectorException.unless(
        test.text("encoding").equals("asn"), "points without their curve");
    String label = SchemeLookup.curve(test.text("curve"));
    UnsupportedVectorException.unless(!label.equals("EC_SECP256K1"), "no ECDH on secp256k1");
    return KeyPairVectors.agree(
        label.replace("EC_", "ECDH-"),
        KeyEncoder.ecPrivate(label, number(test.test().path("private").asText())),
        test.bytes("public"),
        test.bytes("shared"));
  }

  private static boolean xdh(Case test) {
    UnsupportedVectorException.unless(
        test.text("curve").equals("curve25519"), "no curve " + test.text("curve"));
    return KeyPairVectors.agree(
        "X25519",
        KeyEncoder.x25519Private(test.bytes("private")),
        KeyEncoder.x25519Public(test.bytes("public")),
        test.bytes("shared"));
  }

  private static boolean ecdsa(Case test) {
    String label = SchemeLookup.curve(test.group().path("publicKey").path("curve").asText());
    return verify(test, label.replace("EC_", "ECDSA-") + "-" + test.text("sha"));
  }

  private static boolean eddsa(Case test) {
    String curve = test.group().path("publicKey").path("curve").asText();
    UnsupportedVectorException.unless(curve.equals("edwards25519"), "no curve " + curve);
    return verify(test, "Ed25519");
  }

  private static boolean pss(Case test) {
    UnsupportedVectorException.unless(
        test.text("mgfSha").equals(test.text("sha")), "another digest for the mask");
    int saltBytes = test.number("sLen");
    UnsupportedVectorException.unless(
        test.text("sha").equals("SHA-" + saltBytes * Byte.SIZE),
        "a salt of " + saltBytes * Byte.SIZE + " bits");
    return verify(test, "RSA-PSS-" + test.text("sha"));
  }

  private static boolean pkcs1(Case test) {
    return verify(test, "RSA-PKCS1-" + test.text("sha"));
  }

  private static boolean mlDsaVerify(Case test) {
    requireNoContext(test);
    return verify(test, test.algorithm());
  }

  private static boolean mlDsaSign(Case test) {
    requireNoContext(test);
    UnsupportedVectorException.unless(test.test().has("msg"), "only the digest of ML-DSA");
    return KeyPairVectors.sign(
        test.algorithm(),
        KeyEncoder.mlDsaPrivate(test.algorithm(), test.ofGroup("privateSeed")),
        test.bytes("rnd"),
        test.bytes("msg"),
        test.bytes("sig"));
  }

  private static boolean oaep(Case test) {
    UnsupportedVectorException.unless(
        test.text("mgfSha").equals(test.text("sha")), "another digest for the mask");
    return KeyPairVectors.decrypt(
        "RSA-OAEP-" + test.text("sha"),
        SecretBytes.takeOwnership(test.ofGroup("privateKeyPkcs8")),
        test.bytes("label"),
        test.bytes("ct"),
        test.bytes("msg"));
  }

  private static boolean mlKem(Case test) {
    String algorithm = test.text("parameterSet");
    UnsupportedVectorException.unless(!algorithm.equals("ML-KEM-512"), "no ML-KEM-512");
    return KeyPairVectors.decapsulate(
        algorithm,
        KeyEncoder.mlKemPrivate(algorithm.equals("ML-KEM-768") ? 2 : 3, test.bytes("seed")),
        test.bytes("ek"),
        test.bytes("c"),
        test.bytes("K"));
  }

  private static void requireNoContext(Case test) {
    UnsupportedVectorException.unless(
        test.test().path("ctx").asText().isEmpty(), "signatures with a context");
  }

  private static boolean verify(Case test, String scheme) {
    return KeyPairVectors.verify(
        scheme, test.ofGroup("publicKeyDer"), test.bytes("msg"), test.bytes("sig"));
  }

  /** Numbers may have an odd count of digits. */
  private static byte[] number(String text) {
    return hex(text.length() % 2 == 0 ? text : "0" + text);
  }
}
