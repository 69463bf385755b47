// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.ImportMaterialRequest;
import io.quorumkeep.v1.ImportMaterialResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.VersionLimits;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is to be done for one key.
 *
 * @param original as Vault had it before any migration
 * @param name the key's full name in the cluster
 * @param from the first version to import; above the latest if there is none
 * @param oldestNeeded the oldest version that the source must export or check
 * @param wanted the key's attributes when it is done
 */
record KeyPlan(
    TransitKey original,
    String name,
    TransitType.Purpose purpose,
    Optional<ClusterKey> existing,
    int from,
    int oldestNeeded,
    Key wanted) {
  static final String REASON = "quorumkeep migrate vault";

  boolean importsVersions() {
    return from <= original.latest();
  }

  /** Whether no run has finished with this key yet. */
  boolean isFirstCopy() {
    return existing.map(ClusterKey::isUnfinished).orElse(true);
  }

  /** The attributes that are not yet as wanted, by their names in an update mask. */
  List<String> differences(Key key) {
    return Stream.of("deletable", "rotation_policy", "version_limits", "compact_ciphertexts")
        .filter(path -> {
          FieldDescriptor field = Key.getDescriptor().findFieldByName(path);
          return !key.getField(field).equals(wanted.getField(field));
        })
        .toList();
  }

  boolean changesCluster() {
    return importsVersions()
        || isFirstCopy()
        || !differences(existing.orElseThrow().key()).isEmpty();
  }

  /**
   * Creates the key, given its material. It has no minimum versions yet, and writes Vault's format,
   * so that Vault can check the versions with which it no longer encrypts.
   */
  CreateKeyRequest.Builder creation() {
    int keys = name.indexOf("/keys/");
    CreateKeyRequest.Builder request =
        CreateKeyRequest.newBuilder()
            .setParent(name.substring(0, keys))
            .setKeyId(name.substring(keys + "/keys/".length()))
            .setAlgorithm(original.knownType().algorithm())
            .addAllUsages(purpose.usages())
            .setTraits(original.traits())
            .setWithoutEnd(true)
            .setExportable(wanted.getExportable())
            .setDeletable(wanted.getDeletable())
            .setVersionLimits(VersionLimits.newBuilder().setOlderVersionsProtect(true))
            .setCompactCiphertexts(original.knownType().isCipher())
            .putLabels(ClusterKey.UNFINISHED, "true")
            .setReason(REASON);
    return wanted.hasRotationPolicy()
        ? request.setRotationPolicy(wanted.getRotationPolicy())
        : request;
  }

  /** Has the import key unwrap a version, and seal it for this key. */
  ImportMaterialResponse seal(
      QuorumkeepAdmin admin, ImportKey importKey, int version, KeySource.Wrapped wrapped) {
    ImportMaterialRequest request =
        ImportMaterialRequest.newBuilder()
            .setName(importKey.name())
            .setKey(name)
            .setVersion(version)
            .setAlgorithm(original.knownType().algorithm())
            .addAllUsages(purpose.usages())
            .setTraits(original.traits())
            .setWrappedMaterial(wrapped.material())
            .setWrappedMacSecret(wrapped.macSecret())
            .build();
    try {
      return admin.call(CryptoServiceGrpc.getImportMaterialMethod(), request);
    } catch (QuorumkeepException e) {
      if (!e.reason().equals("INPUT_REFUSED")) {
        throw e;
      }
      throw new MigrationException(
          ExitCode.REMOTE,
          ("the cluster refused the material of version " + version + ": it is weak or damaged,")
              + (" or was not wrapped for " + ResourceNameExpander.brief(importKey.name())),
          e);
    }
  }

  /** The value of the label {@link ClusterKey#MATERIAL}. It reveals nothing of the material. */
  String materialLabel(int version, ImportMaterialResponse sealed) {
    byte[] digest = Hashing.sha256(name.getBytes(UTF_8), sealed.getFingerprint().toByteArray());
    return version + "-" + HexFormat.of().formatHex(digest, 0, 16);
  }
}
