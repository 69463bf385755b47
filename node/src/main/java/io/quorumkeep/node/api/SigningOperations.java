// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import static io.quorumkeep.node.api.CryptoOperations.bytes;
import static io.quorumkeep.node.api.CryptoOperations.process;
import static io.quorumkeep.node.api.CryptoOperations.protect;
import static io.quorumkeep.node.api.CryptoOperations.wrap;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.api.operations.KeyUsageMessages;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.MacScheme;
import io.quorumkeep.node.crypto.algorithm.PlaintextKey;
import io.quorumkeep.node.crypto.algorithm.SignatureScheme;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyUseVariant;
import io.quorumkeep.v1.GenerateMacRequest;
import io.quorumkeep.v1.GenerateMacResponse;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.SignResponse;
import io.quorumkeep.v1.VerifyMacRequest;
import io.quorumkeep.v1.VerifyMacResponse;
import io.quorumkeep.v1.VerifyRequest;
import io.quorumkeep.v1.VerifyResponse;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Signatures, MACs and public keys. */
final class SigningOperations {
  private SigningOperations() {}

  static void declare(CryptoDispatcher all) {
    all.add(SignRequest.getDefaultInstance(), SigningOperations::signUse, SigningOperations::sign);
    all.add(
        VerifyRequest.getDefaultInstance(),
        request -> process(KeyUseKind.VERIFY, request.getName()),
        SigningOperations::verify);
    all.add(
        GetPublicKeyRequest.getDefaultInstance(),
        request -> process(KeyUseKind.GET_PUBLIC_KEY, request.getName()),
        (request, key) ->
            GetPublicKeyResponse.newBuilder()
                .setAlgorithmValue(key.algorithm().number())
                .addAllUsages(KeyUsageMessages.usages(key.usages()))
                .setPublicKey(wrap(publicKey(key, request.getContext()))));
    all.add(
        GenerateMacRequest.getDefaultInstance(),
        request -> protect(KeyUseKind.GENERATE_MAC, request.getName(), request.getData().size()),
        (request, key) ->
            GenerateMacResponse.newBuilder()
                .setMac(
                    wrap(
                        key.scheme(MacScheme.class)
                            .mac(key.material(), bytes(request.getData())))));
    all.add(
        VerifyMacRequest.getDefaultInstance(),
        request -> process(KeyUseKind.VERIFY_MAC, request.getName()),
        (request, key) -> {
          requireValid(
              key.scheme(MacScheme.class)
                  .verify(key.material(), bytes(request.getData()), bytes(request.getMac())));
          return VerifyMacResponse.newBuilder();
        });
  }

  static boolean isPkcs1(String scheme) {
    return scheme.startsWith("RSA-PKCS1-");
  }

  /** A caller who takes both paddings gets PSS. */
  private static CommandBody.Use signUse(SignRequest request) {
    CommandBody.Use use = protect(KeyUseKind.SIGN, request.getName(), 0);
    List<String> ofRsa =
        request.getSchemesList().stream().filter(scheme -> scheme.startsWith("RSA-")).toList();
    return !ofRsa.isEmpty() && ofRsa.stream().allMatch(SigningOperations::isPkcs1)
        ? use.as(KeyUseVariant.PKCS1)
        : use;
  }

  private static SignResponse.Builder sign(SignRequest request, KeyHandle key) {
    SignatureScheme scheme = key.scheme(SignatureScheme.class);
    PlaintextKey derived = derived(key, request.getContext());
    SecretBytes privateKey = derived == null ? key.privateKey() : derived.material();
    byte[] signature =
        request.hasDigest()
            ? scheme.signDigest(privateKey, key.entropy(), digest(scheme, request.getDigest()))
            : scheme.sign(privateKey, key.entropy(), bytes(request.getMessage()));
    return SignResponse.newBuilder().setSignature(wrap(signature));
  }

  private static VerifyResponse.Builder verify(VerifyRequest request, KeyHandle key) {
    SignatureScheme usual = key.scheme(SignatureScheme.class);
    SignatureScheme scheme = request.getAnySaltLength() ? usual.withAnySalt() : usual;
    byte[] publicKey = publicKey(key, request.getContext());
    byte[] signature = bytes(request.getSignature());
    requireValid(
        request.hasDigest()
            ? scheme.verifyDigest(publicKey, digest(scheme, request.getDigest()), signature)
            : scheme.verify(publicKey, bytes(request.getMessage()), signature));
    return VerifyResponse.newBuilder();
  }

  private static byte[] publicKey(KeyHandle key, ByteString context) {
    PlaintextKey derived = key.algorithm().isSecretKey() ? null : derived(key, context);
    return derived == null ? key.publicKey() : Objects.requireNonNull(derived.publicKey());
  }

  private static @Nullable PlaintextKey derived(KeyHandle key, ByteString context) {
    PlaintextKey derived = key.derived(bytes(context));
    if (derived == null && !context.isEmpty()) {
      throw Binding.refused("context", "the key is not derived: omit \"context\"");
    }
    return derived;
  }

  private static byte[] digest(SignatureScheme scheme, ByteString digest) {
    if (scheme.digest() == null) {
      throw Binding.refused(
          "digest", scheme.name() + " signs the message itself: send the message, not its digest");
    }
    return bytes(digest);
  }

  private static void requireValid(boolean valid) {
    if (!valid) {
      throw new InvalidCryptoInputException();
    }
  }
}
