// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.ChangeValidation;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.GetNamespacePolicyRequest;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.KeyVersion;
import io.quorumkeep.v1.NamespacePolicy;
import io.quorumkeep.v1.PlannedChange;
import io.quorumkeep.v1.ValidateChangesRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares a key of Vault with the cluster, and changes neither. */
final class KeyPlanner {
  /** A ciphertext's header has these bytes, the namespace, and the key's name. */
  private static final int HEADER_BYTES = 8;

  private static final Set<String> FORBIDDEN_BY_POLICY =
      Set.of("ALGORITHM_FORBIDDEN", "STRENGTH_TOO_LOW");

  private final QuorumkeepAdmin admin;
  private final KeySource source;
  private final MigrationOptions options;
  private final NamespacePolicy policy;

  KeyPlanner(QuorumkeepAdmin admin, KeySource source, MigrationOptions options) {
    this.admin = admin;
    this.source = source;
    this.options = options;
    var request = GetNamespacePolicyRequest.newBuilder().setName(options.namespace()).build();
    policy = admin.getNamespacePolicy(request).getPolicy();
  }

  /** Throws if the key cannot be copied. */
  KeyPlan plan(KeyReport report) {
    TransitKey original = source.describe(report.name());
    report.found(original);
    if (original.obstacle().isPresent()) {
      throw MigrationException.blocked(original.obstacle().get());
    }
    String name = options.nameInCluster(report.name());
    Optional<ClusterKey> existing = find(name, original);
    TransitType.Purpose purpose = purpose(original, existing);
    existing.ifPresent(key -> requireCopy(original, purpose, key));
    int from = existing.map(key -> key.latest() + 1).orElseGet(() -> firstVersion(original));
    int oldestNeeded = existing.map(key -> oldestNeeded(original, key)).orElse(from);
    KeyPlan plan =
        new KeyPlan(
            original, name, purpose, existing, from, oldestNeeded, wanted(original, existing));
    if (existing.isEmpty()) {
      validate(plan);
    } else if (!source.hasSameMaterial(plan, existing.get(), /* opened= */ false).orElse(true)) {
      throw otherKey(name, "other material");
    }
    source.review(plan).forEach(report::note);
    describe(plan, report);
    return plan;
  }

  private Optional<ClusterKey> find(String name, TransitKey original) {
    try {
      return ClusterKey.find(admin, name, original);
    } catch (QuorumkeepException.InvalidRequest e) {
      throw new MigrationException(
          ExitCode.CONFLICT,
          ("its name does not fit: " + e.failure().description())
              + ("; choose another with --rename " + original.name() + "=NEW"),
          e);
    }
  }

  private TransitType.Purpose purpose(TransitKey original, Optional<ClusterKey> existing) {
    String name = original.name();
    return original
        .knownType()
        .purpose()
        .or(() -> options.rsaPurpose(name))
        .or(() -> existing.map(found -> purposeOf(found.key())))
        .orElseThrow(() ->
            MigrationException.blocked(
                "in the cluster an RSA key either signs or encrypts; choose with"
                    + (" --rsa-sign " + name + " or --rsa-encrypt " + name)));
  }

  private static TransitType.Purpose purposeOf(Key key) {
    return key.getUsagesList().contains(KeyUsage.KEY_USAGE_SIGN)
        ? TransitType.Purpose.SIGN
        : TransitType.Purpose.ENCRYPT;
  }

  /** Throws unless the cluster's key may be an earlier copy, to which versions can be added. */
  private static void requireCopy(
      TransitKey original, TransitType.Purpose purpose, ClusterKey existing) {
    Key key = existing.key();
    if (key.getState() != KeyState.KEY_STATE_ACTIVE || key.hasScheduledDestructionTime()) {
      throw MigrationException.blocked(
          ResourceNameExpander.brief(key.getName())
              + " exists, but is not active or is to be destroyed; make it usable, or choose"
              + " another name with --rename");
    }
    if (key.getAlgorithm() != original.knownType().algorithm()
        || !key.getTraits().equals(original.traits())
        || !Set.copyOf(key.getUsagesList()).equals(Set.copyOf(purpose.usages()))) {
      throw otherKey(key.getName(), "another type or purpose");
    }
    if (existing.shared().values().stream().noneMatch(KeyVersion::getImported)) {
      throw otherKey(key.getName(), "no version that came from this key");
    }
    int last = Math.min(original.latest(), existing.latest());
    for (int version = existing.shared().firstKey(); version <= last; version++) {
      KeyVersion found = existing.shared().get(version);
      if (found == null || !found.getImported()) {
        throw numberTaken("both sides have rotated", version);
      }
    }
    // The lost cluster may have given Vault's next number to material of its own.
    if (existing.skipsVersions() && original.latest() > existing.latest()) {
      throw numberTaken("the cluster was restored and skips version numbers", last + 1);
    }
  }

  private static MigrationException numberTaken(String why, int version) {
    return MigrationException.blocked(
        (why + ", so version " + version + " of Vault cannot come along; copy the key under")
            + " another name with --rename, and decrypt Vault's newer ciphertexts with that");
  }

  static MigrationException otherKey(String name, String difference) {
    return MigrationException.blocked(
        (ResourceNameExpander.brief(name) + " exists, and has " + difference)
            + "; choose another name with --rename, or another namespace with --to");
  }

  private int firstVersion(TransitKey original) {
    int readable = source.oldestReadable(original);
    if (readable > original.first() && !options.skipRetired()) {
      throw MigrationException.blocked(
          ("min_decryption_version hides " + KeyReport.versions(original.first(), readable - 1))
              + (", which cannot be added later; " + source.adviceOnOlderVersions())
              + ", or do without by --skip-retired");
    }
    return readable;
  }

  /** New versions are added only after the newest shared one was compared. */
  private int oldestNeeded(TransitKey original, ClusterKey existing) {
    int readable = source.oldestReadable(original);
    int shared = existing.shared().lastKey();
    if (readable > shared) {
      throw MigrationException.blocked(
          ("min_decryption_version hides version " + shared + ", the cluster's latest; ")
              + source.adviceOnOlderVersions());
    }
    return existing.isUnfinished() ? Math.max(readable, existing.shared().firstKey()) : shared;
  }

  /**
   * An existing key keeps {@code exportable}: Vault never resets it, and set it before the first
   * copy. A key that the cluster has rotated is in use, and keeps all its settings.
   */
  private Key wanted(TransitKey original, Optional<ClusterKey> existing) {
    Key.Builder wanted = existing.map(found -> found.key().toBuilder()).orElseGet(Key::newBuilder);
    if (existing.isEmpty()) {
      wanted.setExportable(options.exportable().orElse(original.exportable()));
    }
    if (options.compact() || existing.map(ClusterKey::isUnfinished).orElse(true)) {
      wanted.setCompactCiphertexts(options.compact() && original.knownType().isCipher());
    }
    if (existing.filter(found -> found.latest() > original.latest()).isPresent()) {
      return wanted.build();
    }
    if (original.rotationSeconds() > 0) {
      wanted.getRotationPolicyBuilder().getPeriodBuilder().setSeconds(original.rotationSeconds());
    } else if (wanted.hasRotationPolicy()) {
      wanted.getRotationPolicyBuilder().clearPeriod();
    }
    return wanted.setDeletable(original.deletable()).setVersionLimits(original.limits()).build();
  }

  private void validate(KeyPlan plan) {
    ChangeValidation result = validate(admin, plan.creation().build());
    if (FORBIDDEN_BY_POLICY.contains(result.getReason())) {
      String algorithm = shortName(plan.original().knownType().algorithm());
      throw MigrationException.blocked(
          "the namespace policy forbids " + algorithm + allowing(algorithm));
    }
    requireValid(result, plan.name());
  }

  static ChangeValidation validate(QuorumkeepAdmin admin, CreateKeyRequest creation) {
    var change = PlannedChange.newBuilder().setCreateKey(creation);
    return admin
        .validateChanges(ValidateChangesRequest.newBuilder().addChanges(change).build())
        .getResults(0);
  }

  static void requireValid(ChangeValidation result, String name) {
    String key = ResourceNameExpander.brief(name);
    if (result.getPermissionDenied()) {
      throw new MigrationException(
          ExitCode.DENIED,
          "you may not create " + key + "; see docs/guides/migrate-vault.md for the grants");
    }
    if (!result.getReason().isEmpty()) {
      throw MigrationException.blocked(
          "the cluster would not create "
              + key
              + ": "
              + result.getDetail()
              + " ("
              + result.getReason()
              + ")");
    }
  }

  private static String shortName(KeyAlgorithm algorithm) {
    return algorithm.name().substring("KEY_ALGORITHM_".length());
  }

  private boolean allows(String algorithm) {
    return policy.getAlgorithmsList().isEmpty()
        || policy.getAlgorithmsList().stream()
            .map(KeyPlanner::shortName)
            .anyMatch(algorithm::equals);
  }

  private String allowing(String algorithm) {
    return "; allow it with 'quorumkeep namespace policy allow "
        + (ResourceNameExpander.brief(options.namespace()) + " " + algorithm + "'");
  }

  private void describe(KeyPlan plan, KeyReport report) {
    TransitKey original = plan.original();
    List<String> changes = new ArrayList<>();
    if (plan.importsVersions()) {
      changes.add("copy " + KeyReport.range(plan.from(), original.latest()));
    }
    plan.existing()
        .ifPresent(found ->
            changes.addAll(
                found.isUnfinished() ? List.of("finish") : plan.differences(found.key())));
    report.planned(String.join(", ", changes), growth(plan));

    int oldest = plan.existing().map(found -> found.shared().firstKey()).orElse(plan.from());
    if (oldest > original.first()) {
      report.lacks("the cluster lacks " + KeyReport.versions(original.first(), oldest - 1));
    }
    if (plan.wanted().containsLabels(ClusterKey.OWN_MAC_SECRETS)
        || (plan.importsVersions()
            && !source.hasMacSecrets()
            && original.traits().getMacSecret())) {
      report.lacks("saved responses lack the HMAC secrets, so its HMACs differ from Vault's");
    }
    if (plan.from() > original.latest() + 1) {
      report.note("the cluster has rotated it since, so it keeps its settings");
    } else if (original.rotationSeconds() > 0) {
      report.note(
          "both sides rotate it automatically; switch before the cluster does, which is one"
              + " auto_rotate_period after the first copy");
    }
    String pkcs1 = shortName(original.knownType().algorithm()) + "_PKCS1";
    if (original.knownType().isRsa() && plan.purpose() == TransitType.Purpose.ENCRYPT) {
      report.note(
          "ciphertexts with padding_scheme=pkcs1v15 will not decrypt; rewrap those in Vault");
    } else if (original.knownType().isRsa() && !allows(pkcs1)) {
      report.note("the namespace policy forbids signing by PKCS#1 v1.5" + allowing(pkcs1));
    }
  }

  /** Base64 makes four characters of every three bytes of the header. */
  private static int growth(KeyPlan plan) {
    if (!plan.original().knownType().isCipher()
        || plan.original().convergent()
        || plan.wanted().getCompactCiphertexts()) {
      return 0;
    }
    int bytes = HEADER_BYTES + ResourceNameExpander.brief(plan.name()).length() - "/".length();
    return (bytes + 2) / 3 * 4;
  }
}
