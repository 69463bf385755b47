// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.v1.AgreeKeyRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.GenerateMacRequest;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.WrapKeyRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** OpenSSL and Python's cryptography, which nobody here wrote, agree with the crypto service. */
@Tag("tools")
class InteropTest {
  private static final ByteString TEXT = ByteString.copyFromUtf8("4111 1111 1111 1111");
  private static final ByteString CONTEXT = ByteString.copyFromUtf8("customer 7");

  private static ApiFixture api;
  private static CryptoServiceGrpc.CryptoServiceBlockingStub crypto;

  @TempDir private Path directory;

  @BeforeAll
  static void start() {
    api = ApiFixture.start();
    crypto = CryptoServiceGrpc.newBlockingStub(api.admin());
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static String create(KeyAlgorithm algorithm, KeyUsage... usages) {
    String id = algorithm.name().toLowerCase(java.util.Locale.ROOT) + "-" + usages.length;
    return KeyServiceGrpc.newBlockingStub(api.admin())
        .createKey(
            CreateKeyRequest.newBuilder()
                .setParent("namespaces/interop")
                .setKeyId(id)
                .setAlgorithm(algorithm)
                .addAllUsages(List.of(usages))
                .build())
        .getKey()
        .getName();
  }

  private Path file(String name, ByteString content) throws IOException {
    return Files.write(directory.resolve(name), content.toByteArray());
  }

  private Path publicKey(String key) throws IOException {
    return file(
        "public.der",
        crypto.getPublicKey(GetPublicKeyRequest.newBuilder().setName(key).build()).getPublicKey());
  }

  private static String hex(String key) {
    return HexFormat.of()
        .formatHex(
            RetrievalServiceGrpc.newBlockingStub(api.admin())
                .retrieveKey(RetrieveKeyRequest.newBuilder().setName(key).build())
                .getMaterial()
                .toByteArray());
  }

  private static String run(Object... command) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>();
    for (Object word : command) {
      words.add(word.toString());
    }
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).as(words.get(0) + " says " + said).isZero();
    return said.strip();
  }

  @ParameterizedTest
  @CsvSource({
    "EC_P256, -sha256, ''",
    "EC_P384, -sha384, ''",
    "EC_P521, -sha512, ''",
    "RSA_3072, -sha384, rsa_padding_mode:pss"
  })
  void givenSignature_whenOpenSslVerifies_thenItIsValid(
      String algorithm, String digest, String option) throws Exception {
    String key =
        create(
            KeyAlgorithm.valueOf("KEY_ALGORITHM_" + algorithm),
            KeyUsage.KEY_USAGE_SIGN,
            KeyUsage.KEY_USAGE_VERIFY);
    ByteString signature =
        crypto.sign(SignRequest.newBuilder().setName(key).setMessage(TEXT).build()).getSignature();

    List<Object> command = new ArrayList<>(List.of("openssl", "dgst", digest, "-keyform", "DER"));
    command.addAll(List.of("-verify", publicKey(key), "-signature", file("signature", signature)));
    if (!option.isEmpty()) {
      command.addAll(List.of("-sigopt", option));
    }
    command.add(file("message", TEXT));

    assertThat(run(command.toArray())).isEqualTo("Verified OK");
  }

  @Test
  void givenEd25519Signature_whenOpenSslVerifies_thenItIsValid() throws Exception {
    String key = create(KeyAlgorithm.KEY_ALGORITHM_ED25519);
    ByteString signature =
        crypto.sign(SignRequest.newBuilder().setName(key).setMessage(TEXT).build()).getSignature();

    String said =
        run(
            "openssl",
            "pkeyutl",
            "-verify",
            "-pubin",
            "-keyform",
            "DER",
            "-inkey",
            publicKey(key),
            "-rawin",
            "-in",
            file("message", TEXT),
            "-sigfile",
            file("signature", signature));

    assertThat(said).isEqualTo("Signature Verified Successfully");
  }

  @Test
  void givenPublicRsaKey_whenOpenSslEncrypts_thenTheClusterDecrypts() throws Exception {
    String key =
        create(
            KeyAlgorithm.KEY_ALGORITHM_RSA_3072,
            KeyUsage.KEY_USAGE_ENCRYPT,
            KeyUsage.KEY_USAGE_DECRYPT,
            KeyUsage.KEY_USAGE_DECRYPT);
    Path out = directory.resolve("ciphertext");

    run(
        "openssl",
        "pkeyutl",
        "-encrypt",
        "-pubin",
        "-keyform",
        "DER",
        "-inkey",
        publicKey(key),
        "-pkeyopt",
        "rsa_padding_mode:oaep",
        "-pkeyopt",
        "rsa_oaep_md:sha256",
        "-in",
        file("message", TEXT),
        "-out",
        out);

    assertThat(
            crypto
                .decrypt(
                    DecryptRequest.newBuilder()
                        .setName(key)
                        .setCiphertext(ByteString.copyFrom(Files.readAllBytes(out)))
                        .build())
                .getPlaintext())
        .isEqualTo(TEXT);
  }

  @ParameterizedTest
  @CsvSource({"X25519, X25519, ''", "EC_P256, EC, ec_paramgen_curve:P-256"})
  void givenKeyPairOfOpenSsl_whenBothAgree_thenOnTheSameSecret(
      String algorithm, String type, String option) throws Exception {
    String key =
        create(
            KeyAlgorithm.valueOf("KEY_ALGORITHM_" + algorithm), KeyUsage.KEY_USAGE_KEY_AGREEMENT);
    Path own = directory.resolve("own.pem");
    Path ownPublic = directory.resolve("own-public.der");
    Path peer = directory.resolve("peer.pem");
    Path secret = directory.resolve("secret");
    List<Object> generate =
        new ArrayList<>(List.of("openssl", "genpkey", "-algorithm", type, "-out", own));
    if (!option.isEmpty()) {
      generate.addAll(List.of("-pkeyopt", option));
    }
    run(generate.toArray());
    run("openssl", "pkey", "-in", own, "-pubout", "-outform", "DER", "-out", ownPublic);
    run("openssl", "pkey", "-pubin", "-inform", "DER", "-in", publicKey(key), "-out", peer);
    run("openssl", "pkeyutl", "-derive", "-inkey", own, "-peerkey", peer, "-out", secret);

    ByteString shared =
        crypto
            .agreeKey(
                AgreeKeyRequest.newBuilder()
                    .setName(key)
                    .setPeerPublicKey(ByteString.copyFrom(Files.readAllBytes(ownPublic)))
                    .build())
            .getSharedSecret();

    // No failure may print them.
    assertThat(shared.equals(ByteString.copyFrom(Files.readAllBytes(secret)))).isTrue();
  }

  @Test
  void givenExportableKey_whenOpenSslMakesTheMac_thenItIsTheSame() throws Exception {
    String key = create(KeyAlgorithm.KEY_ALGORITHM_HMAC_SHA256);
    ByteString mac =
        crypto
            .generateMac(GenerateMacRequest.newBuilder().setName(key).setData(TEXT).build())
            .getMac();

    String said =
        run(
            "openssl",
            "dgst",
            "-sha256",
            "-mac",
            "HMAC",
            "-macopt",
            "hexkey:" + hex(key),
            file("message", TEXT));

    assertThat(said).endsWith("= " + HexFormat.of().formatHex(mac.toByteArray()));
  }

  @ParameterizedTest
  @CsvSource({"AES_256, AESGCM", "AES_128, AESGCM", "CHACHA20, ChaCha20Poly1305"})
  void givenCiphertext_whenPythonHasTheKey_thenItDecryptsByTheDocumentedFormat(
      String algorithm, String cipher) throws Exception {
    String key = create(KeyAlgorithm.valueOf("KEY_ALGORITHM_" + algorithm));
    ByteString ciphertext =
        crypto
            .encrypt(
                EncryptRequest.newBuilder()
                    .setName(key)
                    .setPlaintext(TEXT)
                    .setAssociatedData(CONTEXT)
                    .build())
            .getCiphertext();

    String said =
        run(
            "/usr/bin/python3",
            "-c",
            """
            import sys
            from cryptography.hazmat.primitives.ciphers.aead import *
            name, key, path, context = sys.argv[1:]
            data = open(path, 'rb').read()
            a = data[6]
            body = 8 + a + data[7 + a]
            header, nonce, rest = data[:body], data[body:body + 12], data[body + 12:]
            cipher = globals()[name](bytes.fromhex(key))
            print(cipher.decrypt(nonce, rest, header + context.encode()).decode())
            """,
            cipher,
            hex(key),
            file("ciphertext", ciphertext),
            CONTEXT.toStringUtf8());

    assertThat(said).isEqualTo(TEXT.toStringUtf8());
  }

  @Test
  void givenWrappedKey_whenPythonHasTheWrappingKey_thenItUnwraps() throws Exception {
    String key =
        create(
            KeyAlgorithm.KEY_ALGORITHM_AES_256,
            KeyUsage.KEY_USAGE_WRAP_KEY,
            KeyUsage.KEY_USAGE_UNWRAP_KEY);
    ByteString wrapped =
        crypto
            .wrapKey(WrapKeyRequest.newBuilder().setName(key).setKey(TEXT).build())
            .getWrappedKey();

    String said =
        run(
            "/usr/bin/python3",
            "-c",
            """
            import sys
            from cryptography.hazmat.primitives.keywrap import aes_key_unwrap_with_padding
            key, wrapped = (bytes.fromhex(x) for x in sys.argv[1:])
            print(aes_key_unwrap_with_padding(key, wrapped).decode())
            """,
            hex(key),
            HexFormat.of().formatHex(wrapped.toByteArray()));

    assertThat(said).isEqualTo(TEXT.toStringUtf8());
  }
}
