// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.api.operations.CreateKeyParser;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.KeyMessages;
import io.quorumkeep.node.api.operations.KeyUsageMessages;
import io.quorumkeep.node.api.operations.RequestFieldParser;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.crypto.InvalidMaterialException;
import io.quorumkeep.node.crypto.MacSecret;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.KeyKind;
import io.quorumkeep.node.crypto.algorithm.KeyKindRegistry;
import io.quorumkeep.node.crypto.algorithm.KeyTransport;
import io.quorumkeep.node.crypto.algorithm.MaterialFingerprint;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.checkpoint.CheckpointKey;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyTrait;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyUseVariant;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.v1.ExportKeyRequest;
import io.quorumkeep.v1.ExportKeyResponse;
import io.quorumkeep.v1.GenerateDataKeyPairRequest;
import io.quorumkeep.v1.ImportMaterialRequest;
import io.quorumkeep.v1.ImportMaterialResponse;
import java.util.HexFormat;

/** Imports and exports key material, always wrapped. */
final class KeyImportExportOperations {
  private KeyImportExportOperations() {}

  static void declare(CryptoDispatcher all, KeyMaterialService materials) {
    all.add(
        ImportMaterialRequest.getDefaultInstance(),
        request -> {
          KeyVersionName target = NewKey.of(request).name();
          return CryptoOperations.process(KeyUseKind.IMPORT_MATERIAL, request.getName())
              .with(target.toString());
        },
        (request, key) -> importMaterial(request, key, materials));
    all.add(
        ExportKeyRequest.getDefaultInstance(),
        request -> {
          var unused = recipient(request);
          return CryptoOperations.process(KeyUseKind.EXPORT_KEY, request.getName())
              .as(request.getMacSecret() ? KeyUseVariant.MAC_SECRET : KeyUseVariant.PLAIN)
              .with(fingerprint(request.getRecipientPublicKey()));
        },
        KeyImportExportOperations::export);
    all.add(GenerateDataKeyPairRequest.getDefaultInstance(), new DataKeyPairOperation(materials));
  }

  /** What the material is for. */
  private record NewKey(KeyVersionName name, KeyAlgorithm algorithm, KeyUsages usages) {
    static NewKey of(ImportMaterialRequest request) {
      KeyAlgorithm algorithm = KeyMessages.algorithm("algorithm", request.getAlgorithmValue());
      if (!request.getWrappedMacSecret().isEmpty() && !request.getTraits().getMacSecret()) {
        throw Binding.refused(
            "wrapped_mac_secret", "wrapped_mac_secret needs the trait mac_secret");
      }
      return new NewKey(
          new KeyVersionName(
              RequestFieldParser.value("key", () -> KeyName.parse(request.getKey())),
              Math.max(1, CreateKeyParser.importedVersion("version", request.getVersion()))),
          algorithm,
          KeyUsageMessages.usages(algorithm, request.getUsagesValueList(), request.getTraits()));
    }
  }

  private static ImportMaterialResponse.Builder importMaterial(
      ImportMaterialRequest request, KeyHandle key, KeyMaterialService materials) {
    NewKey target = NewKey.of(request);
    // At a feature level at which the log is not told the target.
    if (CheckpointKey.isOne(target.name().key(), key.featureLevel())) {
      throw RequestRejectedException.of(CheckpointKey.RESERVED);
    }
    KeyKind kind = KeyKindRegistry.of(target.algorithm().label());
    try (SecretBytes material = unwrap(key, request.getWrappedMaterial());
        SecretBytes macSecret =
            request.getWrappedMacSecret().isEmpty()
                ? null
                : unwrap(key, request.getWrappedMacSecret())) {
      kind.check(material);
      if (macSecret != null) {
        KeyKindRegistry.of(MacSecret.KEY_TYPE).check(macSecret);
      }
      return ImportMaterialResponse.newBuilder()
          .setSealedMaterial(
              UnsafeByteOperations.unsafeWrap(
                  materials.sealFor(
                      target.name(), target.algorithm(), target.usages(), material, macSecret)))
          .setFingerprint(ByteString.copyFrom(MaterialFingerprint.of(kind, material)));
    } catch (InvalidMaterialException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_ARGUMENT, "wrapped_material", e);
    }
  }

  private static SecretBytes unwrap(KeyHandle key, ByteString wrapped) {
    return KeyTransport.unwrap(
        key.open(), wrapped.toByteArray(), key.usages().has(KeyTrait.IMPORT_ONLY));
  }

  private static String fingerprint(ByteString publicKey) {
    return HexFormat.of().formatHex(Hashing.sha256(publicKey.toByteArray()));
  }

  private static KeyAlgorithm recipient(ExportKeyRequest request) {
    return KeyMessages.algorithm("recipient_algorithm", request.getRecipientAlgorithmValue());
  }

  private static ExportKeyResponse.Builder export(ExportKeyRequest request, KeyHandle key) {
    try (SecretBytes material = KeyKindRegistry.of(key.label()).portable(key.material())) {
      return ExportKeyResponse.newBuilder()
          .setWrappedMaterial(
              UnsafeByteOperations.unsafeWrap(
                  KeyTransport.wrap(
                      recipient(request).label(),
                      request.getRecipientPublicKey().toByteArray(),
                      key.entropy(),
                      material)));
    }
  }
}
