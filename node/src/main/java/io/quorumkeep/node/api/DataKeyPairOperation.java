// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.KeyMessages;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.KeyKind;
import io.quorumkeep.node.crypto.algorithm.KeyKindRegistry;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.v1.GenerateDataKeyPairRequest;
import io.quorumkeep.v1.GenerateDataKeyPairResponse;
import java.util.Arrays;
import java.util.List;

/** Makes a key pair for the caller, and encrypts its private key. */
final class DataKeyPairOperation implements CryptoOperation<GenerateDataKeyPairRequest> {
  private final KeyMaterialService materials;

  DataKeyPairOperation(KeyMaterialService materials) {
    this.materials = materials;
  }

  @Override
  public List<CommandBody.Use> uses(GenerateDataKeyPairRequest request) {
    return List.of(
        CryptoOperations.protect(
            KeyUseKind.GENERATE_DATA_KEY,
            request.getName(),
            maxPrivateKeyBytes(algorithm(request))));
  }

  /** What the private key counts against a budget. It does not exist yet, so this is a bound. */
  static int maxPrivateKeyBytes(KeyAlgorithm algorithm) {
    return switch (algorithm) {
      case RSA_2048, RSA_2048_PKCS1 -> 1_280;
      case RSA_3072, RSA_3072_PKCS1 -> 1_856;
      case RSA_4096, RSA_4096_PKCS1 -> 2_432;
      default -> 256;
    };
  }

  private static KeyAlgorithm algorithm(GenerateDataKeyPairRequest request) {
    KeyAlgorithm algorithm = KeyMessages.algorithm("algorithm", request.getAlgorithmValue());
    if (algorithm.isSecretKey()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "algorithm",
          algorithm + " keys are not key pairs: use GenerateDataKey");
    }
    return algorithm;
  }

  /** To find the primes of an RSA key takes up to seconds. */
  @Override
  public boolean takesLong() {
    return true;
  }

  @Override
  public GenerateDataKeyPairResponse.Builder compute(
      GenerateDataKeyPairRequest request, List<KeyHandle> keys) {
    KeyHandle key = keys.get(0);
    KeyAlgorithm algorithm = algorithm(request);
    materials.requireTested(algorithm);
    KeyKind kind = KeyKindRegistry.of(algorithm.label());
    try (SecretBytes material = kind.generate(key.entropy());
        SecretBytes portable = kind.portable(material)) {
      byte[] privateKey = portable.lend(byte[]::clone);
      GenerateDataKeyPairResponse.Builder answer =
          GenerateDataKeyPairResponse.newBuilder()
              .setPublicKey(ByteString.copyFrom(kind.publicKey(material)))
              .setCiphertext(
                  UnsafeByteOperations.unsafeWrap(
                      EncryptionOperations.encrypt(
                          key,
                          EncryptionOperations.Form.USUAL,
                          Binding.of(request.getAssociatedData(), ByteString.EMPTY),
                          privateKey)));
      if (request.getWithoutPrivateKey()) {
        Arrays.fill(privateKey, (byte) 0);
      } else {
        answer.setPrivateKey(UnsafeByteOperations.unsafeWrap(privateKey));
      }
      return answer;
    }
  }
}
