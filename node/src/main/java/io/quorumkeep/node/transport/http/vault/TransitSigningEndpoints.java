// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.protobuf.ByteString;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.text.Base64Form;
import io.quorumkeep.v1.GenerateMacRequest;
import io.quorumkeep.v1.GenerateMacResponse;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.SignResponse;
import io.quorumkeep.v1.VerifyMacRequest;
import io.quorumkeep.v1.VerifyRequest;
import java.util.Base64;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The paths sign, hmac and verify of a mount. */
final class TransitSigningEndpoints {
  private static final String INPUT = "input";
  private static final String CONTEXT = "context";
  private static final String VERSION = "key_version";
  private static final Set<String> OPTIONS =
      Set.of(
          SignatureOptions.HASH,
          "algorithm",
          "prehashed",
          "signature_algorithm",
          "salt_length",
          "marshaling_algorithm");
  private static final TransitOperation SIGN =
      new TransitOperation(
          Stream.concat(OPTIONS.stream(), Stream.of(VERSION)).collect(Collectors.toSet()),
          Set.of(INPUT, CONTEXT),
          200);
  private static final TransitOperation HMAC =
      new TransitOperation(Set.of(SignatureOptions.HASH, "algorithm", VERSION), Set.of(INPUT), 200);
  private static final TransitOperation VERIFY =
      new TransitOperation(OPTIONS, Set.of(INPUT, CONTEXT, "signature", "hmac", VERSION), 200);

  private final TransitCall call;
  private final String keyName;
  private final SignatureOptions options;
  private final int version;

  TransitSigningEndpoints(TransitCall call, String key, String hashInPath) {
    this.call = call;
    this.keyName = call.keyName(key);
    this.options = SignatureOptions.read(call, hashInPath);
    this.version = VaultParameters.version(call.body(), 0);
  }

  CompletableFuture<HttpApiResponse> sign() {
    return withWidth(width -> SIGN.answer(call, item -> signing(item, width)));
  }

  CompletableFuture<HttpApiResponse> hmac() {
    return HMAC.answer(call, this::authenticating);
  }

  CompletableFuture<HttpApiResponse> verify() {
    return withWidth(width -> VERIFY.answer(call, item -> verifying(item, width)));
  }

  /** Goes on with the width for {@link JwsSignatures}, or with 0 if signatures stay as they are. */
  private CompletableFuture<HttpApiResponse> withWidth(
      Function<Integer, CompletableFuture<HttpApiResponse>> next) {
    if (!options.isJws()) {
      return next.apply(0);
    }
    return call.ask(
            GetKeyRequest.newBuilder().setName(keyName).build(),
            (GetKeyResponse found) -> TransitKeyType.of(found.getKey().getAlgorithm()))
        .thenCompose(
            type -> next.apply(type.family() == TransitKeyType.Family.ECDSA ? type.bytes() : 0));
  }

  private TransitItem signing(JsonValue item, int width) {
    SignRequest.Builder request =
        SignRequest.newBuilder()
            .setName(keyName)
            .setKeyVersion(version)
            .setContext(TransitEncryptionEndpoints.context(item))
            .addAllSchemes(options.signatureSchemes());
    ByteString input = input(item);
    return TransitItem.of(
        (options.isPrehashed() ? request.setDigest(input) : request.setMessage(input)).build(),
        SignResponse.class,
        answer -> {
          ByteString der = answer.getSignature();
          ByteString bytes = width == 0 ? der : JwsSignatures.fromDer(der, width);
          VersionedBytes made = VersionedBytes.madeBy(answer.getName(), bytes);
          String text =
              options.isJws() ? made.text(Base64.getUrlEncoder().withoutPadding()) : made.text();
          return out -> out.text("signature", text).number(VERSION, made.version());
        });
  }

  private TransitItem authenticating(JsonValue item) {
    return TransitItem.of(
        GenerateMacRequest.newBuilder()
            .setKeyVersion(version)
            .setName(keyName)
            .addSchemes(options.macScheme())
            .setData(input(item))
            .build(),
        GenerateMacResponse.class,
        answer -> {
          String text = VersionedBytes.madeBy(answer.getName(), answer.getMac()).text();
          return out -> out.text("hmac", text);
        });
  }

  private TransitItem verifying(JsonValue item, int width) {
    boolean isMac = VaultParameters.isSet(item.get("hmac"));
    if (isMac == VaultParameters.isSet(item.get("signature"))) {
      throw item.get("signature").refusal("or \"hmac\" is required, but not both");
    }
    return new TransitItem(
        isMac ? ofMac(item) : ofSignature(item, width),
        answer -> out -> out.flag("valid", true),
        out -> out.flag("valid", false));
  }

  private VerifyRequest ofSignature(JsonValue item, int width) {
    Base64Form form = options.isJws() ? Base64Form.URL_LINES : Base64Form.STANDARD_LINES;
    VersionedBytes given = VersionedBytes.read(item.get("signature"), form).of(item);
    VerifyRequest.Builder request =
        VerifyRequest.newBuilder()
            .setName(given.versionOf(keyName))
            .addAllSchemes(options.signatureSchemes())
            .setAnySaltLength(options.isAnySalt())
            .setContext(TransitEncryptionEndpoints.context(item))
            .setSignature(width == 0 ? given.bytes() : JwsSignatures.toDer(given.bytes(), width));
    ByteString input = input(item);
    return (options.isPrehashed() ? request.setDigest(input) : request.setMessage(input)).build();
  }

  private VerifyMacRequest ofMac(JsonValue item) {
    requireNoSignatureOptions(item);
    VersionedBytes given = VersionedBytes.read(item.get("hmac")).of(item);
    return VerifyMacRequest.newBuilder()
        .setName(given.versionOf(keyName))
        .addSchemes(options.macScheme())
        .setData(VaultParameters.bytes(item.get(INPUT)))
        .setMac(given.bytes())
        .build();
  }

  private void requireNoSignatureOptions(JsonValue item) {
    if (VaultParameters.isSet(item.get(CONTEXT))
        || options.isPrehashed()
        || options.isPkcs1()
        || options.isJws()) {
      throw HttpRefusal.invalid(
          "",
          "context, prehashed, signature_algorithm and marshaling_algorithm are only for"
              + " signatures");
    }
  }

  private ByteString input(JsonValue item) {
    ByteString input = VaultParameters.bytes(item.get(INPUT));
    if (options.isPrehashed() && input.size() * Byte.SIZE != options.hashBits()) {
      throw item.get(INPUT).refusal("must be a digest computed with the \"hash_algorithm\"");
    }
    return input;
  }
}
