// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.KeyMessages;
import io.quorumkeep.node.api.operations.KeyUsageMessages;
import io.quorumkeep.node.api.operations.RefusedException;
import io.quorumkeep.node.api.operations.ReplicatedFields;
import io.quorumkeep.node.crypto.InvalidMaterialException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.KeyKind;
import io.quorumkeep.node.crypto.algorithm.KeyKinds;
import io.quorumkeep.node.crypto.algorithm.MaterialTransport;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.UseKind;
import io.quorumkeep.node.keys.material.Materials;
import io.quorumkeep.v1.ExportKeyRequest;
import io.quorumkeep.v1.ExportKeyResponse;
import io.quorumkeep.v1.GenerateDataKeyPairRequest;
import io.quorumkeep.v1.ImportMaterialRequest;
import io.quorumkeep.v1.ImportMaterialResponse;

/** How key material comes into the cluster and leaves it, always wrapped. */
final class MaterialOperations {
  private MaterialOperations() {}

  static void declare(Computations all, Materials materials) {
    all.add(
        ImportMaterialRequest.getDefaultInstance(),
        request -> {
          var unused = NewKey.of(request);
          return CryptoOperations.process(UseKind.IMPORT_MATERIAL, request.getName());
        },
        (request, key) -> importMaterial(request, key, materials));
    all.add(
        ExportKeyRequest.getDefaultInstance(),
        request -> {
          var unused = recipient(request);
          return CryptoOperations.process(UseKind.EXPORT_KEY, request.getName());
        },
        MaterialOperations::export);
    all.add(GenerateDataKeyPairRequest.getDefaultInstance(), new DataKeyPair(materials));
  }

  /** What the material is for. */
  private record NewKey(KeyName name, KeyAlgorithm algorithm, KeyUsages usages) {
    static NewKey of(ImportMaterialRequest request) {
      KeyAlgorithm algorithm = KeyMessages.algorithm("algorithm", request.getAlgorithmValue());
      return new NewKey(
          ReplicatedFields.value("key", () -> KeyName.parse(request.getKey())),
          algorithm,
          KeyUsageMessages.usages(algorithm, request.getUsagesValueList()));
    }
  }

  private static ImportMaterialResponse.Builder importMaterial(
      ImportMaterialRequest request, KeyInUse key, Materials materials) {
    NewKey target = NewKey.of(request);
    KeyKind kind = KeyKinds.of(target.algorithm().label());
    try (SecretBytes material =
        MaterialTransport.unwrap(key.open(), request.getWrappedMaterial().toByteArray())) {
      kind.check(material);
      return ImportMaterialResponse.newBuilder()
          .setSealedMaterial(
              UnsafeByteOperations.unsafeWrap(
                  materials.sealFor(target.name(), target.algorithm(), target.usages(), material)))
          .setFingerprint(fingerprint(kind, material));
    } catch (InvalidMaterialException e) {
      throw RefusedException.ofField(ErrorCatalog.INVALID_ARGUMENT, "wrapped_material", e);
    }
  }

  private static ByteString fingerprint(KeyKind kind, SecretBytes material) {
    byte[] publicKey = kind.publicKey(material);
    return ByteString.copyFrom(
        publicKey == null ? material.lend(Hashing::sha256) : Hashing.sha256(publicKey));
  }

  private static KeyAlgorithm recipient(ExportKeyRequest request) {
    return KeyMessages.algorithm("recipient_algorithm", request.getRecipientAlgorithmValue());
  }

  private static ExportKeyResponse.Builder export(ExportKeyRequest request, KeyInUse key) {
    try (SecretBytes material = KeyKinds.of(key.label()).portable(key.material())) {
      return ExportKeyResponse.newBuilder()
          .setWrappedMaterial(
              UnsafeByteOperations.unsafeWrap(
                  MaterialTransport.wrap(
                      recipient(request).label(),
                      request.getRecipientPublicKey().toByteArray(),
                      key.entropy(),
                      material)));
    }
  }
}
