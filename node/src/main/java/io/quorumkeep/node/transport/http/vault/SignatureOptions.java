// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.http.JsonValue;
import java.util.ArrayList;
import java.util.List;

/**
 * How a caller wants a signature or a MAC to be made. The gateway is told the schemes that fit, and
 * refuses a key that can do none of them.
 *
 * @param hashBits the length of the digest
 * @param isJws whether signatures are written as in a JSON Web Signature
 * @param isAnySalt whether a PSS signature to verify may have a salt of any length
 */
record SignatureOptions(
    int hashBits, boolean isPrehashed, boolean isPkcs1, boolean isJws, boolean isAnySalt) {
  static final String HASH = "hash_algorithm";
  private static final String USUAL_HASH = "sha2-256";
  private static final int USUAL_HASH_BITS = 256;
  private static final List<String> CURVES = List.of("P256", "P384", "P521", "SECP256K1");

  /** These have no hash to choose, so they fit only if the caller has left it as it is. */
  private static final List<String> OF_MESSAGES =
      List.of(
          "Ed25519",
          "ML-DSA-44",
          "ML-DSA-65",
          "ML-DSA-87",
          "SLH-DSA-SHA2-128s",
          "SLH-DSA-SHA2-192s",
          "SLH-DSA-SHA2-256s");

  /** Reads them from the body. Vault takes the hash from the path too, and by an older name. */
  static SignatureOptions read(TransitCall call, String hashInPath) {
    JsonValue body = call.body();
    JsonValue older =
        VaultParameters.merge(body.get("algorithm"), "algorithm", hashInPath, USUAL_HASH);
    JsonValue newer = VaultParameters.merge(body.get(HASH), HASH, hashInPath, USUAL_HASH);
    String hash =
        VaultParameters.oneOf(
            VaultParameters.isSet(body.get(HASH))
                ? VaultParameters.merge(older, HASH, newer.text(), USUAL_HASH)
                : older,
            USUAL_HASH,
            "sha2-224",
            "sha2-384",
            "sha2-512");
    int bits = Integer.parseInt(hash.substring("sha2-".length()));
    // A new salt is as long as the digest. Vault takes 0 for auto, and -1 for hash.
    String salt =
        VaultParameters.oneOf(
            body.get("salt_length"), "auto", "hash", "0", "-1", Integer.toString(bits / Byte.SIZE));
    return new SignatureOptions(
        bits,
        body.get("prehashed").flag(false),
        !VaultParameters.oneOf(body.get("signature_algorithm"), "pss", "pkcs1v15").equals("pss"),
        VaultParameters.oneOf(body.get("marshaling_algorithm"), "asn1", "jws").equals("jws"),
        salt.equals("auto") || salt.equals("0"));
  }

  List<String> signatureSchemes() {
    List<String> schemes = new ArrayList<>();
    schemes.add((isPkcs1 ? "RSA-PKCS1-SHA-" : "RSA-PSS-SHA-") + hashBits);
    CURVES.forEach(curve -> schemes.add("ECDSA-" + curve + "-SHA-" + hashBits));
    if (hashBits == USUAL_HASH_BITS) {
      schemes.addAll(OF_MESSAGES);
    }
    return schemes;
  }

  String macScheme() {
    return "HMAC-SHA-" + hashBits;
  }
}
