// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import io.quorumkeep.backup.ArchiveSegment;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.cluster.backup.BackupArchiveReplay;
import io.quorumkeep.node.cluster.backup.SuccessorClusterState;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.KeyMaterialWrapper;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.WrappingContext;
import io.quorumkeep.node.crypto.algorithm.EncryptionScheme;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.domain.offsite.SiteLoss;
import io.quorumkeep.node.keys.seal.EmptyEpochStore;
import io.quorumkeep.node.keys.seal.EpochStore;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.machine.LostAuditRecords;
import io.quorumkeep.node.state.machine.RestoreEntry;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.OffsiteConfirmation;
import io.quorumkeep.v1.RetrieveKeyResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What callers were told, checked against a restore that reads nothing but the archive. */
final class DisasterInvariants {
  private final ClusterStateMachine.Rules rules = Simulation.rules(OperationRegistry.all());

  private final SimEnvironment world;
  private final SeededRandom random;
  private final DisasterBug bug;
  private final List<Use> uses = new ArrayList<>();
  private final Map<String, Predicate<StateReader>> restrictions = new LinkedHashMap<>();

  private long damagedBase;
  private long readBackBase;
  private boolean wasReported;
  private Damage damage = Damage.NONE;

  /** Nobody can promise anything about damage until a check has found it. */
  private enum Damage {
    NONE,
    UNNOTICED,
    KNOWN
  }

  private record Use(KeyVersionName version, String kind, Predicate<SecretBytes> matches) {}

  DisasterInvariants(SimEnvironment world, SeededRandom random, DisasterBug bug) {
    this.world = world;
    this.random = random;
    this.bug = bug;
  }

  void count(String what) {
    world.journal().count(what);
  }

  /**
   * Notes new damage.
   *
   * @param base the newest in the catalog
   * @param readBack the newest base that an archiver has read back, and may be about to add
   */
  void damaged(long base, long readBack) {
    damagedBase = base;
    readBackBase = readBack;
    wasReported = false;
    count("damaged archives");
    damage = Damage.UNNOTICED;
  }

  void reportedDamage() {
    count("reports of damage");
    wasReported = true;
  }

  /** The archiver has reported the damage, or has had the time to. */
  void expectNoticed() {
    if (damage == Damage.UNNOTICED) {
      damage = Damage.KNOWN;
    }
  }

  /** Whether the archive can be restored, as it could before any damage. */
  boolean isRepaired(BackupArchive archive) {
    if (damage != Damage.NONE) {
      try (EpochSecrets secrets = new EpochSecrets()) {
        restore(archive, new InMemoryKeyValueStore(), secrets, recipients -> true);
        damage = Damage.NONE;
        count("repaired archives");
      } catch (BackupException | IOException e) {
        world.journal().note(() -> "the archive is still damaged: " + e.getMessage());
      }
    }
    return damage == Damage.NONE;
  }

  /** As {@code cluster status} decides it. */
  boolean saysNoneLost() {
    var state = world.truth().state();
    SiteLoss loss =
        new SiteLoss(state.offsite(), state.erasure().epoch(), 0, state.cluster().logTime());
    return loss.keys().kind() == SiteLoss.Kind.NONE;
  }

  /** The log learns of a node's configuration a moment late, and status shows what it knows. */
  private boolean isCurrent(String recoveryKey) {
    return world.safe().configuredAnywhere().contains(recoveryKey)
        || world.truth().state().offsite().recoveryKeys().ofAnyMember().contains(recoveryKey);
  }

  int uses() {
    return uses.size();
  }

  void encrypted(EncryptResponse response, String plaintext) {
    if (wasWaived(response.getAuditSequence())) {
      return;
    }
    KeyVersionName name = KeyVersionName.parse(response.getName());
    uses.add(
        new Use(
            name,
            "ciphertexts",
            material -> plaintext.equals(decrypt(name.key(), response.getCiphertext(), material))));
  }

  private boolean wasWaived(long sequence) {
    boolean waived = new AuditRecordDetails(world.truth().record(sequence)).has("offsite");
    if (waived) {
      count("uses under a waiver");
    }
    return waived;
  }

  void released(RetrieveKeyResponse response) {
    if (wasWaived(response.getAuditSequence())) {
      return;
    }
    ByteString released = response.getMaterial();
    uses.add(
        new Use(
            KeyVersionName.parse(response.getName()),
            "released keys",
            material -> released.equals(material.lend(bytes -> ByteString.copyFrom(bytes)))));
  }

  void restricted(OffsiteConfirmation reported, String what, Predicate<StateReader> holds) {
    if (reported == OffsiteConfirmation.OFFSITE_CONFIRMATION_CONFIRMED
        || bug == DisasterBug.PENDING_REPORTED_AS_CONFIRMED) {
      restrictions.put(what, holds);
    } else {
      count("restrictions reported as pending");
    }
  }

  /** Restores as if all nodes were lost now. The run continues unchanged. */
  void checkRestore(BackupArchive archive) {
    long required = world.truth().state().offsite().mark("archives/main").archive().minBaseIndex();
    // Announcing a base also raises that index, but says nothing of damage after its read-back.
    if (required > (wasReported ? damagedBase : readBackBase)) {
      expectNoticed();
    }
    boolean noneLost = saysNoneLost();
    if (!noneLost && uses.isEmpty() && restrictions.isEmpty()) {
      return;
    }
    if ((damage == Damage.UNNOTICED || !noneLost) && !isRepaired(archive)) {
      return;
    }
    count("restores");
    InMemoryKeyValueStore store = new InMemoryKeyValueStore();
    try (EpochSecrets secrets = new EpochSecrets()) {
      // Without that claim, the keys must still be there for whoever has kept the old recovery key.
      restore(archive, store, secrets, key -> !noneLost || isCurrent(key));
      StateReader restored = new StateReader(store);
      KeyMaterialWrapper wrapper = new KeyMaterialWrapper(secrets, random::fill);
      for (Use use : uses) {
        check(use, restored, wrapper);
      }
      restrictions.forEach((what, holds) -> {
        count("restrictions checked");
        if (!holds.test(restored)) {
          world.journal().violated("R18", what + " was reported as off-site, and is lost");
        }
      });
    } catch (IOException | RuntimeException e) {
      world.journal().violated("R18", "the restore fails: " + e);
    }
  }

  private void restore(
      BackupArchive archive, KeyValueStore store, EpochSecrets secrets, Predicate<String> isAtHand)
      throws IOException {
    ArchiveSegment head = archive.requireHead();
    if (bug == DisasterBug.LAST_SEGMENT_IGNORED) {
      head = archive.segment(head.number() - 1);
    }
    var unusedEnd =
        new BackupArchiveReplay(archive, head, keys -> unseal(keys, isAtHand), rules, line -> {})
            .restore(store, secrets);
    EpochStore file =
        new EmptyEpochStore() {
          @Override
          public void store(String clusterId, EpochSecrets stored) {
            // No node starts from this file.
          }
        };
    RestoreEntry.Cause cause =
        new RestoreEntry.Cause(
            "RESTORE_BACKUP",
            "n1",
            Simulation.ADMIN,
            List.of(),
            world.calendar().now(),
            /* hold= */ false);
    var unused =
        new SuccessorClusterState(store, file, random::fill, rules)
            .begin(cause, new LostAuditRecords(store, ReplicaSettings.rulesOfThisBuild()), secrets);
  }

  private SecretBytes unseal(byte[] keys, Predicate<String> isAtHand) {
    if (world.safe().recipientsOf(keys).stream().noneMatch(isAtHand)) {
      throw new BackupException("no current recovery key opens the archive");
    }
    return SecretBytes.takeOwnership(world.safe().open(keys));
  }

  private void check(Use use, StateReader restored, KeyMaterialWrapper wrapper) {
    KeyVersionName name = use.version();
    // A restore with --complete gives the next number to new material, also after a destruction.
    if (restored.version(name.key(), name.version()) == null) {
      world.journal().violated("R17", name + " was used, and its name is free after the restore");
      return;
    }
    if (material(world.truth().state(), name) == null) {
      return;
    }
    count(use.kind() + " checked");
    Key key = restored.key(name.key());
    WrappedMaterial material = material(restored, name);
    if (key == null || material == null) {
      world.journal().violated("R18", name + " was used, and is lost");
      return;
    }
    WrappingContext context =
        new WrappingContext(
            Simulation.CLUSTER,
            name.key().namespace(),
            name.key().key(),
            name.version(),
            key.algorithm().name(),
            key.usages().boundMask());
    try (SecretBytes open = wrapper.unwrap(context, material.epoch(), material.blob())) {
      if (!use.matches().test(open)) {
        world.journal().violated("R18", name + " is restored with other material");
      }
    }
  }

  private static @Nullable WrappedMaterial material(StateReader state, KeyVersionName name) {
    KeyVersion version = state.version(name.key(), name.version());
    return version == null ? null : version.material();
  }

  /** Bypasses the API, which refuses a suspended version although it is alive. */
  private static String decrypt(KeyName key, ByteString ciphertext, SecretBytes material) {
    int header = 8 + key.namespace().length() + key.key().length();
    EncryptionScheme scheme = SchemeRegistry.encryption(Byte.toUnsignedInt(ciphertext.byteAt(1)));
    return new String(
        scheme.decrypt(
            material,
            ciphertext.substring(0, header).toByteArray(),
            ciphertext.substring(header).toByteArray()),
        StandardCharsets.UTF_8);
  }

  /** After the first erasure, the recovery key must find the first secret in no object. */
  void checkErasure(Map<String, byte[]> objects, byte[] firstSecret) {
    if (world.truth().state().erasure().certificates() == 0) {
      return;
    }
    count("erasure checks");
    String secret = HexFormat.of().formatHex(firstSecret);
    objects.forEach((path, content) -> {
      if (SimRecoveryKeyHolder.isSealed(content)
          && HexFormat.of().formatHex(world.safe().open(content)).contains(secret)) {
        world.journal().violated("S9", path + " holds the secret of an erased epoch");
      }
    });
  }

  /** Whether a recovery key that no node has any more opens nothing. */
  boolean isClosedToRemovedKeys(Map<String, byte[]> objects) {
    Set<String> configured = world.safe().configuredAnywhere();
    return objects.values().stream()
        .filter(SimRecoveryKeyHolder::isSealed)
        .allMatch(keys -> configured.containsAll(world.safe().recipientsOf(keys)));
  }
}
