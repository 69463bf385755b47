// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import com.google.protobuf.ByteString;
import com.google.protobuf.FieldMask;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.ImportMaterialResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Carries out the plan for one key: imports its versions, checks them, and sets its attributes. */
final class KeyCopier {
  private final QuorumkeepAdmin admin;
  private final KeySource source;
  private final ImportKey importKey;
  private final KeyPlan plan;
  private final KeyReport report;
  private final Map<String, String> labels = new TreeMap<>();

  KeyCopier(
      QuorumkeepAdmin admin,
      KeySource source,
      ImportKey importKey,
      KeyPlan plan,
      KeyReport report) {
    this.admin = admin;
    this.source = source;
    this.importKey = importKey;
    this.plan = plan;
    this.report = report;
  }

  void copy() {
    source.withOpen(
        plan,
        () -> {
          plan.existing().filter(unused -> plan.changesCluster()).ifPresent(this::requireSame);
          for (int version = plan.from(); version <= plan.original().latest(); version++) {
            importVersion(version);
          }
          ClusterKey copy = ClusterKey.find(admin, plan.name(), plan.original()).orElseThrow();
          source.check(plan, copy, report);
          noteUnchecked(copy);
          finish(copy.key());
        });
    int latest = source.describe(report.name()).latest();
    if (latest > plan.original().latest()) {
      report.lacks("Vault has rotated it meanwhile; run the command again");
    }
    report.finished();
  }

  private void requireSame(ClusterKey existing) {
    Optional<Boolean> same = source.hasSameMaterial(plan, existing, /* opened= */ true);
    if (same.isEmpty()) {
      throw MigrationException.blocked(
          "it is left as it is, because no version can be compared with the cluster's; make"
              + (" version " + existing.shared().lastKey() + " usable on both sides"));
    }
    if (!same.get()) {
      throw KeyPlanner.otherKey(plan.name(), "other material");
    }
  }

  private void importVersion(int version) {
    KeySource.Wrapped wrapped = source.export(plan.original(), version);
    ImportMaterialResponse sealed = plan.seal(admin, importKey, version, wrapped);
    comparePublicKeys(version, sealed);
    boolean lacksMacSecret =
        plan.original().traits().getMacSecret() && wrapped.macSecret().isEmpty();
    if (plan.existing().isEmpty() && version == plan.from()) {
      CreateKeyRequest.Builder request = plan.creation();
      request.putLabels(ClusterKey.MATERIAL, plan.materialLabel(version, sealed));
      if (lacksMacSecret) {
        request.putLabels(ClusterKey.OWN_MAC_SECRETS, "true");
      }
      admin.createKey(
          request.setFirstVersion(version).setSealedMaterial(sealed.getSealedMaterial()).build());
      return;
    }
    admin.rotateKey(
        RotateKeyRequest.newBuilder()
            .setName(plan.name())
            .setImportedVersion(version)
            .setSealedMaterial(sealed.getSealedMaterial())
            .setReason(KeyPlan.REASON)
            .build());
    labels.put(ClusterKey.MATERIAL, plan.materialLabel(version, sealed));
    if (lacksMacSecret) {
      labels.put(ClusterKey.OWN_MAC_SECRETS, "true");
    }
  }

  private void comparePublicKeys(int version, ImportMaterialResponse sealed) {
    ByteString publicKey = plan.original().publicKeys().get(version);
    if (publicKey != null && !plan.original().derived()) {
      if (!Arrays.equals(
          Hashing.sha256(publicKey.toByteArray()), sealed.getFingerprint().toByteArray())) {
        throw new MigrationException(
            ExitCode.VERIFICATION_FAILED,
            "the exported version " + version + " does not have the public key that Vault shows");
      }
      report.checked(KeyReport.Check.PUBLIC_KEYS, version);
    }
  }

  private void noteUnchecked(ClusterKey copy) {
    KeyReport.Check main = VersionChecker.mainCheck(plan.purpose());
    SortedSet<Integer> unchecked = new TreeSet<>(copy.shared().keySet());
    unchecked.removeIf(version -> report.hasChecked(main, version));
    if (!unchecked.isEmpty()) {
      report.note("not checked with Vault in this run: " + KeyReport.ranges(unchecked));
    }
  }

  private void finish(Key key) {
    Key.Builder wanted =
        Key.newBuilder()
            .setName(key.getName())
            .setDeletable(plan.wanted().getDeletable())
            .setRotationPolicy(plan.wanted().getRotationPolicy())
            .setVersionLimits(plan.wanted().getVersionLimits())
            .setCompactCiphertexts(plan.wanted().getCompactCiphertexts())
            .putAllLabels(key.getLabelsMap())
            .putAllLabels(labels)
            .removeLabels(ClusterKey.UNFINISHED);
    FieldMask.Builder mask = FieldMask.newBuilder().addAllPaths(plan.differences(key));
    if (!wanted.getLabelsMap().equals(key.getLabelsMap())) {
      mask.addPaths("labels");
    }
    if (mask.getPathsCount() > 0) {
      admin.updateKey(
          UpdateKeyRequest.newBuilder()
              .setKey(wanted.setEtag(key.getEtag()))
              .setUpdateMask(mask)
              .setReason(KeyPlan.REASON)
              .build());
    }
  }
}
