// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.protobuf.ByteString;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.text.Base64Form;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.GenerateDataKeyResponse;
import io.quorumkeep.v1.GenerateRandomBytesRequest;
import io.quorumkeep.v1.GenerateRandomBytesResponse;
import io.quorumkeep.v1.ReEncryptRequest;
import io.quorumkeep.v1.ReEncryptResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The paths encrypt, decrypt, rewrap, datakey and random of a mount. */
final class TransitEncryptionEndpoints {
  private static final String CONTEXT = "context";
  private static final String ASSOCIATED = "associated_data";
  private static final String VERSION = "key_version";
  private static final String PADDING = "padding_scheme";
  private static final int MAX_RANDOM_BYTES = 1_024;
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private static final TransitOperation ENCRYPT =
      new TransitOperation(
          Set.of(VERSION, PADDING, "type", TransitKeyEndpoints.CONVERGENT),
          Set.of("plaintext", CONTEXT, ASSOCIATED, VERSION),
          400);

  private static final TransitOperation DECRYPT =
      new TransitOperation(
          Set.of(PADDING), Set.of("ciphertext", CONTEXT, ASSOCIATED, VERSION), 400);
  private static final TransitOperation REWRAP =
      new TransitOperation(
          Set.of(VERSION), Set.of("ciphertext", CONTEXT, ASSOCIATED, VERSION), 200);
  private static final Set<String> DATA_KEY = Set.of("bits", CONTEXT, ASSOCIATED, VERSION, PADDING);

  private TransitEncryptionEndpoints() {}

  /** Creates the key if it is missing and the caller may create it. */
  static CompletableFuture<HttpApiResponse> encrypt(TransitCall call, String key) {
    return VaultResponses.recover(
        encryptOnce(call, key),
        Set.of(VaultResponses.KEY_NOT_FOUND),
        () -> create(call).thenCompose(done -> encryptOnce(call, key)));
  }

  /** As in Vault, the key is derived if the first item has a context. */
  private static CompletableFuture<Boolean> create(TransitCall call) {
    if (call.ancestors().mayHaveLostNames()) {
      throw HttpRefusal.invalid(
          "",
          "encryption key not found: a restore may have lost it, so encrypt does not create it;"
              + " create it yourself if the name was never used");
    }
    JsonValue body = call.body();
    TransitKeyType type = TransitKeyType.read(body.get("type"), body.get("key_size"));
    if (type.isPair()) {
      throw body.get("type")
          .refusal(
              "must be a cipher to create the key: use \"quorumkeep key create\" for RSA"
                  + " encryption");
    }
    JsonValue batch = body.get("batch_input");
    boolean isDerived = !context(batch.isPresent() ? batch.list().get(0) : body).isEmpty();
    // Another caller may have been faster. One who may not create is told that there is no key.
    return VaultResponses.recover(
        call.ask(TransitKeyEndpoints.request(call, type, isDerived).build(), answer -> true),
        Set.of(VaultResponses.KEY_EXISTS, "PERMISSION_DENIED"),
        () -> CompletableFuture.completedFuture(false));
  }

  private static CompletableFuture<HttpApiResponse> encryptOnce(TransitCall call, String key) {
    requireOaep(call);
    int usual = VaultParameters.version(call.body(), 0);
    boolean isConvergent = call.body().get(TransitKeyEndpoints.CONVERGENT).flag(false);
    List<String> schemes = schemesOf(call.body().get("type"));
    return ENCRYPT.answer(
        call,
        item -> {
          return TransitItem.of(
              EncryptRequest.newBuilder()
                  .setKeyVersion(VaultParameters.version(item, usual))
                  .addAllSchemes(schemes)
                  .setAllowCompact(true)
                  .setDeterministic(isConvergent)
                  .setName(call.keyName(key))
                  .setAssociatedData(associatedData(item))
                  .setContext(context(item))
                  .setPlaintext(VaultParameters.bytes(item.get("plaintext")))
                  .build(),
              EncryptResponse.class,
              answer -> ciphertext(answer.getName(), answer.getCiphertext()));
        });
  }

  /**
   * In Vault, "type" is the kind of key to create if there is none. Here a key that exists must
   * have that cipher. Generated clients send the default with every key, so it says nothing.
   */
  private static List<String> schemesOf(JsonValue type) {
    return switch (VaultParameters.oneOf(
        type,
        "aes256-gcm96",
        "aes192-gcm96",
        "aes128-gcm96",
        "chacha20-poly1305",
        "xchacha20-poly1305",
        "rsa-2048",
        "rsa-3072",
        "rsa-4096")) {
      case "aes192-gcm96", "aes128-gcm96" -> List.of("AES-GCM");
      case "chacha20-poly1305" -> List.of("ChaCha20-Poly1305");
      case "xchacha20-poly1305" -> List.of("XChaCha20-Poly1305");
      case "aes256-gcm96" -> List.of();
      default -> List.of("RSA-OAEP-SHA-256");
    };
  }

  /** The gateway is told the version of the key in the path, so it opens nothing of another key. */
  static CompletableFuture<HttpApiResponse> decrypt(TransitCall call, String key) {
    requireOaep(call);
    return DECRYPT.answer(
        call,
        item -> {
          VersionedBytes given = VersionedBytes.read(item.get("ciphertext")).of(item);
          return TransitItem.of(
              DecryptRequest.newBuilder()
                  .setName(given.versionOf(call.keyName(key)))
                  .setCiphertext(given.bytes())
                  .setAssociatedData(associatedData(item))
                  .setContext(context(item))
                  .build(),
              DecryptResponse.class,
              answer -> out -> out.base64("plaintext", answer.getPlaintext()));
        });
  }

  static CompletableFuture<HttpApiResponse> rewrap(TransitCall call, String key) {
    int usual = VaultParameters.version(call.body(), 0);
    boolean isBatch = call.body().get("batch_input").isPresent();
    return REWRAP.answer(
        call,
        item -> {
          VersionedBytes given = VersionedBytes.read(item.get("ciphertext"));
          // The ciphertext's own version came with it in a response, and names no target.
          int named = VaultParameters.version(item, usual);
          int version = named != given.version() ? named : isBatch ? usual : 0;
          ByteString associatedData = associatedData(item);
          return TransitItem.of(
              ReEncryptRequest.newBuilder()
                  .setKeyVersion(version)
                  .setName(call.keyName(key))
                  .setSource(given.versionOf(call.keyName(key)))
                  .setCiphertext(given.bytes())
                  .setAssociatedData(associatedData)
                  .setNewAssociatedData(associatedData)
                  .setContext(context(item))
                  .setNewContext(context(item))
                  .setAllowCompact(true)
                  .build(),
              ReEncryptResponse.class,
              answer -> ciphertext(answer.getName(), answer.getCiphertext()));
        });
  }

  static CompletableFuture<HttpApiResponse> dataKey(TransitCall call, String form, String key) {
    JsonValue body = call.body();
    VaultParameters.requireOnly(body, DATA_KEY);
    requireOaep(call);
    boolean isShown =
        VaultParameters.oneOf(JsonValue.of("the form", form), "plaintext", "wrapped")
            .equals("plaintext");
    int bits = Integer.parseInt(VaultParameters.oneOf(body.get("bits"), "256", "128", "512"));
    int version = VaultParameters.version(body, 0);
    return call.ask(
        GenerateDataKeyRequest.newBuilder()
            .setKeyVersion(version)
            .setName(call.keyName(key))
            .setLength(bits / Byte.SIZE)
            .setAssociatedData(associatedData(body))
            .setContext(context(body))
            .setAllowCompact(true)
            .setWithoutPlaintext(!isShown)
            .build(),
        (GenerateDataKeyResponse answer) -> {
          Consumer<JsonOutput> wrapped = ciphertext(answer.getName(), answer.getCiphertext());
          return VaultResponses.transit(
              isShown
                  ? wrapped.andThen(out -> out.base64("plaintext", answer.getPlaintext()))
                  : wrapped);
        });
  }

  /** The path may go on with the source, the number of bytes, or both. */
  static CompletableFuture<HttpApiResponse> random(TransitCall call, String first, String second) {
    VaultParameters.requireOnly(call.body(), Set.of("bytes", "format", "source"));
    boolean hasSource = !second.isEmpty() || first.chars().anyMatch(Character::isLetter);
    VaultParameters.oneOf(
        VaultParameters.merge(
            call.body().get("source"), "source", hasSource ? first : "", "platform"),
        "platform",
        "all");
    boolean isHex = VaultParameters.oneOf(call.body().get("format"), "base64", "hex").equals("hex");
    JsonValue bytes =
        VaultParameters.merge(call.body().get("bytes"), "bytes", hasSource ? second : first, "32");
    long length = bytes.number(32);
    if (length < 1 || length > MAX_RANDOM_BYTES) {
      throw bytes.refusal("must be from 1 to " + MAX_RANDOM_BYTES);
    }
    return call.ask(
        GenerateRandomBytesRequest.newBuilder().setLength((int) length).build(),
        (GenerateRandomBytesResponse answer) ->
            VaultResponses.transit(
                isHex
                    ? out -> writeHex(out, answer.getData())
                    : out -> out.base64("random_bytes", answer.getData())));
  }

  private static void writeHex(JsonOutput out, ByteString secret) {
    byte[] digits = new byte[2 * secret.size()];
    for (int i = 0; i < secret.size(); i++) {
      digits[2 * i] = HEX[(secret.byteAt(i) >> 4) & 0xf];
      digits[2 * i + 1] = HEX[secret.byteAt(i) & 0xf];
    }
    out.utf8("random_bytes", digits);
    Arrays.fill(digits, (byte) 0);
  }

  static ByteString context(JsonValue item) {
    return item.get(CONTEXT).base64(Base64Form.STANDARD_LINES);
  }

  private static ByteString associatedData(JsonValue item) {
    return item.get(ASSOCIATED).base64(Base64Form.STANDARD_LINES);
  }

  private static void requireOaep(TransitCall call) {
    VaultParameters.oneOf(call.body().get(PADDING), "oaep");
  }

  private static Consumer<JsonOutput> ciphertext(String name, ByteString bytes) {
    VersionedBytes made = VersionedBytes.madeBy(name, bytes);
    return out -> out.text("ciphertext", made.text()).number(VERSION, made.version());
  }
}
