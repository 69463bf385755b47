// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static io.quorumkeep.it.compatibility.RecordedHttpCalls.call;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumkeep.it.compatibility.HttpApiClient.Api;
import io.quorumkeep.it.compatibility.HttpApiClient.Call;
import java.io.IOException;
import java.util.List;

/**
 * Encrypts and signs through the Vault, AWS and JSON APIs, and records how to decrypt and verify.
 * It also uses the keys of {@link AlgorithmSamples} and {@link TraitSamples}.
 */
final class HttpApiSamples {
  /** Needs padding, and both of the last two characters of the alphabet. */
  private static final String DATA = "+/+/NDExMSAxMTExIDExMTEgMTExMQ==";

  private static final String CONTEXT = "Y3VzdG9tZXIgNw==";

  /** Out of order, and with all that has to be escaped. */
  private static final String AWS_CONTEXT = "{'tenant':'Zoë, Inc.','a=b':'c\\nd','Row':'7'}";

  private final RecordedHttpCalls calls;
  private final String token;
  private final String credential;

  HttpApiSamples(RecordedHttpCalls calls, String token, String credential) {
    this.calls = calls;
    this.token = token;
    this.credential = credential;
  }

  void make() throws IOException {
    vaultCiphertexts();
    vaultTraits();
    vaultSignatures();
    awsCiphertexts();
    awsSignatures();
    String key = "namespaces/transit/keys/orders";
    String data = "{'%s':'%s','associatedData':'" + CONTEXT + "'}";
    String ciphertext =
        text(call(Api.JSON, key + ":encrypt", token, data, "plaintext", DATA), "/ciphertext");
    calls.expect(
        call(Api.JSON, "keys:decrypt", token, data, "ciphertext", ciphertext), "/plaintext", DATA);
  }

  private void vaultCiphertexts() throws IOException {
    calls.send(vault("transit/keys/orders", "{}"));
    vaultEncrypt("transit/%s/orders", "");
    calls.send(vault("transit/keys/orders/rotate", "{}"));
    vaultEncrypt("transit/%s/orders", ",'context':'" + CONTEXT + "'");
    vaultEncrypt("transit/%s/orders", ",'associated_data':'" + CONTEXT + "'");
    for (String kind : List.of("aes_128", "chacha20", "xchacha20", "rsa_2048")) {
      vaultEncrypt("released/%s/" + kind + "-encrypt", "");
    }
    JsonNode dek = calls.send(vault("transit/datakey/plaintext/orders", "{}")).required("data");
    calls.expect(
        vault("transit/decrypt/orders", "{'ciphertext':%s}", dek.required("ciphertext")),
        "/data/plaintext",
        dek.required("plaintext").asText());
  }

  private void vaultTraits() throws IOException {
    String context = ",'context':'" + CONTEXT + "'";
    calls.send(vault("transit/keys/tenants", "{'derived':true}"));
    vaultEncrypt("transit/%s/tenants", context);
    calls.send(vault("transit/keys/index", "{'derived':true,'convergent_encryption':true}"));
    vaultEncrypt("transit/%s/index", context);
    calls.keep(
        vault("transit/encrypt/index", "{'plaintext':'%s'%s}", DATA, context), "/data/ciphertext");
    vaultEncrypt("released/%s/aes_256-compact", "");
    vaultEncrypt("released/%s/aes_256-compact-imported", "");
    vaultEncrypt("released/%s/aes_256-compact", context);
    vaultEncrypt("released/%s/aes_256-compact-imported", context);
  }

  private void vaultEncrypt(String path, String more) throws IOException {
    String ciphertext =
        text(
            vault(path.replace("%s", "encrypt"), "{'plaintext':'%s'%s}", DATA, more),
            "/data/ciphertext");
    String decrypt = path.replace("%s", "decrypt");
    String item = "{'ciphertext':'" + ciphertext + "'" + more + "}";
    calls.expect(vault(decrypt, "%s", item), "/data/plaintext", DATA);
    calls.expect(
        vault(decrypt, "{'batch_input':[%s]}", item), "/data/batch_results/0/plaintext", DATA);
  }

  private void vaultSignatures() throws IOException {
    vaultSign("ed25519", "");
    vaultSign("ml_dsa_44", "");
    vaultSign("ec_p256", "");
    vaultSign("ec_p256", ",'marshaling_algorithm':'jws'");
    vaultSign("ec_p384", ",'hash_algorithm':'sha2-384'");
    vaultSign("rsa_2048", "");
    vaultSign("rsa_2048", ",'salt_length':'hash','hash_algorithm':'sha2-512'");
    vaultSign("rsa_2048_pkcs1", ",'signature_algorithm':'pkcs1v15'");
    String key = "hmac_sha256-mac_generate";
    Call hmac = vault("released/hmac/" + key, "{'input':'%s'}", DATA);
    calls.keep(hmac, "/data/hmac");
    calls.expect(
        vault(
            "released/verify/" + key, "{'input':'%s','hmac':'%s'}", DATA, text(hmac, "/data/hmac")),
        "/data/valid",
        "true");
  }

  private void vaultSign(String kind, String more) throws IOException {
    String input = "'input':'" + DATA + "'" + more;
    String signature =
        text(vault("released/sign/" + kind + "-sign", "{%s}", input), "/data/signature");
    calls.expect(
        vault("released/verify/" + kind + "-sign", "{%s,'signature':'%s'}", input, signature),
        "/data/valid",
        "true");
  }

  private void awsCiphertexts() throws IOException {
    String key = text(aws("CreateKey", "{}"), "/KeyMetadata/Arn");
    calls.send(aws("CreateAlias", "{'AliasName':'alias/cards','TargetKeyId':'%s'}", key));
    calls.expect(aws("DescribeKey", "{'KeyId':'alias/cards'}"), "/KeyMetadata/Arn", key);
    calls.expect(aws("ListAliases", "{}"), "/Aliases/0/AliasName", "alias/cards");
    awsEncrypt("'KeyId':'alias/cards'");
    calls.send(aws("RotateKeyOnDemand", "{'KeyId':'%s'}", key));
    awsEncrypt("'KeyId':'" + key + "','EncryptionContext':" + AWS_CONTEXT);
    awsEncrypt("'KeyId':'released/rsa_2048-encrypt','EncryptionAlgorithm':'RSAES_OAEP_SHA_256'");
    JsonNode dek = calls.send(aws("GenerateDataKey", "{'KeyId':'%s','KeySpec':'AES_256'}", key));
    calls.expect(
        aws("Decrypt", "{'CiphertextBlob':%s}", dek.required("CiphertextBlob")),
        "/Plaintext",
        dek.required("Plaintext").asText());
    JsonNode pair =
        calls.send(aws("GenerateDataKeyPair", "{'KeyId':'%s','KeyPairSpec':'ECC_NIST_P256'}", key));
    calls.expect(
        aws("Decrypt", "{'CiphertextBlob':%s}", pair.required("PrivateKeyCiphertextBlob")),
        "/Plaintext",
        pair.required("PrivateKeyPlaintext").asText());
  }

  private void awsEncrypt(String how) throws IOException {
    String blob = text(aws("Encrypt", "{%s,'Plaintext':'%s'}", how, DATA), "/CiphertextBlob");
    calls.expect(aws("Decrypt", "{%s,'CiphertextBlob':'%s'}", how, blob), "/Plaintext", DATA);
  }

  private void awsSignatures() throws IOException {
    awsSign("ed25519", "ED25519_SHA_512");
    awsSign("ml_dsa_44", "ML_DSA_SHAKE_256");
    awsSign("ec_p256", "ECDSA_SHA_256");
    awsSign("rsa_2048", "RSASSA_PSS_SHA_384");
    awsSign("rsa_2048_pkcs1", "RSASSA_PKCS1_V1_5_SHA_256");
    calls.keep(aws("GetPublicKey", "{'KeyId':'released/ec_p256-sign'}"), "/PublicKey", "/KeySpec");
    String how =
        "'KeyId':'released/hmac_sha256-mac_generate','MacAlgorithm':'HMAC_SHA_256','Message':'"
            + DATA
            + "'";
    String mac = text(aws("GenerateMac", "{%s}", how), "/Mac");
    calls.expect(aws("VerifyMac", "{%s,'Mac':'%s'}", how, mac), "/MacValid", "true");
  }

  private void awsSign(String kind, String algorithm) throws IOException {
    String how =
        ("'KeyId':'released/" + kind + "-sign','Message':'" + DATA + "',")
            + ("'SigningAlgorithm':'" + algorithm + "'");
    String signature = text(aws("Sign", "{%s}", how), "/Signature");
    calls.expect(aws("Verify", "{%s,'Signature':'%s'}", how, signature), "/SignatureValid", "true");
  }

  private String text(Call call, String pointer) throws IOException {
    return calls.send(call).requiredAt(pointer).asText();
  }

  private Call vault(String path, String body, Object... values) throws IOException {
    return call(Api.VAULT, path, token, body, values);
  }

  private Call aws(String action, String body, Object... values) throws IOException {
    return call(Api.AWS, "aws/" + action, credential, body, values);
  }
}
