// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.checkpoint.CheckpointKey;
import io.quorumkeep.node.domain.checkpoint.CheckpointToSign;
import io.quorumkeep.node.domain.checks.UseChecks;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyDecider;
import io.quorumkeep.node.domain.key.KeyDecision;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyUseRules;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lets a node sign a checkpoint. As with every use of a key, the record comes first. */
final class CheckpointHandler {
  private static final Rejection TOO_EARLY =
      new Rejection(RejectionReason.FEATURE_NOT_ENABLED, "checkpoints need a higher feature level");

  private final WorkingState state;
  private final EntryWriteSet writes;
  private final AuditRecordWriter records;

  CheckpointHandler(WorkingState state, EntryWriteSet writes, AuditRecordWriter records) {
    this.state = state;
    this.writes = writes;
    this.records = records;
  }

  /** A refusal leaves no record: the node asks repeatedly. */
  CommandOutcome evaluate(Command command, CommandBody.SignCheckpoint sign) {
    if (!Feature.CHECKPOINTS.isEnabledAt(state.featureLevel())) {
      return CommandOutcome.rejected(0, TOO_EARLY);
    }
    if (state.seal().inForce()) {
      return CommandOutcome.rejected(0, UseChecks.SEALED);
    }
    create(command, CheckpointKey.ED25519, sign.ed25519());
    create(command, CheckpointKey.ML_DSA, sign.mlDsa());
    List<CheckpointToSign.Signer> signers = new ArrayList<>();
    List<Detail> details = new ArrayList<>();
    for (CheckpointKey kind : List.of(CheckpointKey.ED25519, CheckpointKey.ML_DSA)) {
      Key key = state.key(kind.keyName());
      KeyVersion version = key == null ? null : state.versionOf(key, key.currentVersion());
      Rejection rejection =
          KeyUseRules.checkWithoutAttributes(
              key, version, KeyUseKind.SIGN, /* mayUseCompromised= */ false, writes.now());
      if (rejection != null || key == null || version == null) {
        return CommandOutcome.rejected(0, Objects.requireNonNull(rejection));
      }
      signers.add(new CheckpointToSign.Signer(kind, key, version));
      details.add(new Detail("key", new KeyVersionName(key.name(), version.number()).toString()));
    }
    long sequence = records.write(command, "SIGN_CHECKPOINT", "*", 0, null, details);
    return CommandOutcome.done(
        sequence,
        new CheckpointToSign(writes.tree().current(), writes.head(), writes.now(), signers));
  }

  /** Nothing happens if another node was faster, or if the epoch has turned. */
  private void create(Command command, CheckpointKey kind, @Nullable WrappedMaterial material) {
    if (material == null) {
      return;
    }
    KeyName name = kind.keyName();
    KeyDecision decision =
        KeyDecider.decide(
            state.key(name),
            null,
            kind.creation(material),
            writes.now(),
            command.origin().principal());
    if (decision instanceof KeyDecision.Accepted made
        && writes.keys().isOfThisEpoch(made.events())) {
      List<Detail> details = List.of(new Detail("algorithm", kind.algorithm().name()));
      String operation = Permission.CREATE_KEY.name();
      writes
          .keys()
          .evolve(
              records.write(command, operation, name.toString(), 1, null, details), made.events());
    }
  }
}
