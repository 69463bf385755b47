// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.SecretBytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;

/** A published answer for each scheme of secret keys. */
final class KnownAnswerVectors {
  private static final HexFormat HEX = HexFormat.of();

  /** RFC 4231, test case 2. */
  private static final String HMAC_KEY = text("Jefe");

  private static final String HMAC_DATA = text("what do ya want for nothing?");

  /** RFC 8439, section 2.8.2, and its sister in draft-irtf-cfrg-xchacha. */
  private static final String LADIES =
      text(
          "Ladies and Gentlemen of the class of '99: If I could offer you only one tip for the"
              + " future, sunscreen would be it.");

  private static final String CHACHA_KEY =
      "808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9f";
  private static final String CHACHA_DATA = "50515253c0c1c2c3c4c5c6c7";

  /** RFC 5869, test case 1. */
  private static final String HKDF_KEY = "0b".repeat(22);

  private static final Map<String, Answer> ANSWERS =
      Map.ofEntries(
          // NIST CAVP, gcmEncryptExtIV256: PTlen = 128, AADlen = 128, Taglen = 128, count 0.
          Map.entry(
              "AES-GCM",
              new Answer(
                  "92e11dcdaa866f5ce790fd24501f92509aacf4cb8b1339d50c9c1240935dd08b",
                  "1e0889016f67601c8ebea4943bc23ad6",
                  "2d71bcfa914e4ac045b2aa60955fad24",
                  "ac93a1a6145299bde902f21a"
                      + "8995ae2e6df3dbf96fac7b7137bae67feca5aa77d51d4a0a14d9c51e1da474ab")),
          // RFC 8452, appendix C.2.
          Map.entry(
              "AES-GCM-SIV",
              new Answer(
                  "01" + "00".repeat(31),
                  "",
                  "0100000000000000",
                  "030000000000000000000000c2ef328e5c71c83b843122130f7364b761e0b97427e3df28")),
          Map.entry(
              "ChaCha20-Poly1305",
              new Answer(
                  CHACHA_KEY,
                  CHACHA_DATA,
                  LADIES,
                  "070000004041424344454647"
                      + "d31a8d34648e60db7b86afbc53ef7ec2a4aded51296e08fea9e2b5a736ee62d6"
                      + "3dbea45e8ca9671282fafb69da92728b1a71de0a9e060b2905d6a5b67ecd3b36"
                      + "92ddbd7f2d778b8c9803aee328091b58fab324e4fad675945585808b4831d7bc"
                      + "3ff4def08e4b7a9de576d26586cec64b61161ae10b594f09e26a7e902ecbd0600691")),
          Map.entry(
              "XChaCha20-Poly1305",
              new Answer(
                  CHACHA_KEY,
                  CHACHA_DATA,
                  LADIES,
                  "404142434445464748494a4b4c4d4e4f5051525354555657"
                      + "bd6d179d3e83d43b9576579493c0e939572a1700252bfaccbed2902c21396cbb"
                      + "731c7f1b0b4aa6440bf3a82f4eda7e39ae64c6708c54c216cb96b72e1213b452"
                      + "2f8c9ba40db5d945b11b69b982c1bb9e3f3fac2bc369488f76b2383565d3fff9"
                      + "21f9664c97637da9768812f615c68b13b52ec0875924c1c7987947deafd8780acf49")),
          // RFC 5649, section 6, and RFC 3394, section 4.5.
          Map.entry(
              "AES-KWP",
              new Answer(
                  "5840df6e29b02af1ab493b705bf16ea1ae8338f4dcc176a8",
                  "",
                  "c37b7e6492584340bed12207808941155068f738",
                  "138bdeaa9b8fa7fc61f97742e72248ee5ae6ae5360d1ae6a5f54f373fa543b6a")),
          Map.entry(
              "AES-KW",
              new Answer(
                  "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f",
                  "",
                  "00112233445566778899aabbccddeeff",
                  "64e8c3f9ce0f5ba263e9777905818a2a93c8191e7d6e8ae7")),
          Map.entry(
              "HMAC-SHA-224",
              new Answer(
                  HMAC_KEY,
                  "",
                  HMAC_DATA,
                  "a30e01098bc6dbbf45690f3a7e9e6d0f8bbea2a39e6148008fd05e44")),
          Map.entry(
              "HMAC-SHA-256",
              new Answer(
                  HMAC_KEY,
                  "",
                  HMAC_DATA,
                  "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843")),
          Map.entry(
              "HMAC-SHA-384",
              new Answer(
                  HMAC_KEY,
                  "",
                  HMAC_DATA,
                  "af45d2e376484031617f78d2b58a6b1b9c7ef464f5a01b47"
                      + "e42ec3736322445e8e2240ca5e69e2c78b3239ecfab21649")),
          Map.entry(
              "HMAC-SHA-512",
              new Answer(
                  HMAC_KEY,
                  "",
                  HMAC_DATA,
                  "164b7a7bfcf819e2e395fbe73b56e0a387bd64222e831fd610270cd7ea250554"
                      + "9758bf75c05a994a6d034f65f8f0e6fdcaeab1a34d4a6b4b636e070a38bce737")),
          // NIST SP 800-38B, example 1.
          Map.entry(
              "AES-CMAC",
              new Answer(
                  "2b7e151628aed2a6abf7158809cf4f3c", "", "", "bb1d6929e95937287fa37d129b756746")),
          Map.entry(
              "HKDF-SHA-256",
              new Answer(
                  HKDF_KEY,
                  "000102030405060708090a0b0c",
                  "f0f1f2f3f4f5f6f7f8f9",
                  "3cb25f25faacd57a90434f64d0362f2a2d2d0a90cf1a5a4c5db02d56ecc4c5bf"
                      + "34007208d5b887185865")),
          // Project Wycheproof, the first case of each file.
          Map.entry(
              "HKDF-SHA-384",
              new Answer(
                  "24aeff2645e3e0f5494a9a102778c43a",
                  "",
                  "",
                  "4b7045423d9156424b0b85d95a7d602fba3924b1")),
          Map.entry(
              "HKDF-SHA-512",
              new Answer(
                  "24aeff2645e3e0f5494a9a102778c43a",
                  "",
                  "",
                  "dd2599840b09699c6200b5cba79002b3aa75c61b")),
          // NIST CAVP, KDFCTR_gen: HMAC_SHA256, BEFORE_FIXED, 32 bits, L = 128, count 0.
          Map.entry(
              "KDF-CTR-HMAC-SHA-256",
              new Answer(
                  "dd1d91b7d90b2bd3138533ce92b272fbf8a369316aefe242e659cc0ae238afe0",
                  "",
                  "01322b96b30acd197979444e468e1c5c6859bf1b1cf951b7e725303e237e46b8"
                      + "64a145fab25e517b08f8683d0315bb2911d80a0e8aba17f3b413faac",
                  "10621342bfb0fd40046c0e29f2cfdbf0")));

  private KnownAnswerVectors() {}

  /**
   * All in hexadecimal digits.
   *
   * @param extra associated data or salt
   * @param input plaintext, message, material or info
   */
  private record Answer(String key, String extra, String input, String output) {
    SecretBytes secret() {
      return SecretBytes.takeOwnership(HEX.parseHex(key));
    }

    byte[] in() {
      return HEX.parseHex(input);
    }

    byte[] out() {
      return HEX.parseHex(output);
    }
  }

  /**
   * Checks the answer of a scheme. False if none is known.
   *
   * @throws CryptoException if the scheme gives another one
   */
  static boolean check(Scheme scheme) {
    Answer answer = ANSWERS.get(scheme.name());
    if (answer == null) {
      return false;
    }
    boolean right =
        scheme instanceof EncryptionScheme encryption
            ? decrypts(encryption, answer)
            : Arrays.equals(answer.out(), output(scheme, answer));
    if (!right) {
      throw new CryptoException("the known-answer test failed");
    }
    return true;
  }

  private static boolean decrypts(EncryptionScheme encryption, Answer answer) {
    byte[] extra = HEX.parseHex(answer.extra());
    byte[] body = answer.out();
    int longer = encryption.name().startsWith("X") ? 12 : 0;
    byte[] random = Arrays.copyOf(body, longer);
    byte[] nonce = Arrays.copyOfRange(body, longer, longer + EncryptionScheme.NONCE_BYTES);
    byte[] again =
        encryption.encrypt(
            answer.secret(),
            nonce,
            target -> System.arraycopy(random, 0, target, 0, target.length),
            extra,
            answer.in());
    return Arrays.equals(body, again)
        && Arrays.equals(answer.in(), encryption.decrypt(answer.secret(), extra, body));
  }

  private static byte[] output(Scheme scheme, Answer answer) {
    SecretBytes key = answer.secret();
    if (scheme instanceof MacScheme authentication) {
      return authentication.mac(key, answer.in());
    }
    if (scheme instanceof KeyWrapScheme wrapping) {
      SecretBytes target = wrapping.unwrap(key, answer.out());
      return target.lend(bytes -> Arrays.equals(answer.in(), bytes))
          ? wrapping.wrap(key, target)
          : new byte[0];
    }
    if (scheme instanceof KeyDerivationScheme derivation) {
      byte[] salt = HEX.parseHex(answer.extra());
      return derivation.derive(key, salt, answer.in(), answer.out().length).lend(byte[]::clone);
    }
    throw new CryptoException("an answer for a scheme without one");
  }

  private static String text(String text) {
    return HEX.formatHex(text.getBytes(StandardCharsets.UTF_8));
  }
}
