// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Reason;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.checkpoint.AuditTree;
import io.quorumkeep.node.domain.checkpoint.CheckpointKey;
import io.quorumkeep.node.domain.checkpoint.CheckpointOrder;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyDecider;
import io.quorumkeep.node.domain.key.KeyDecision;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.UseKind;
import io.quorumkeep.node.domain.key.UseRules;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lets a node sign a checkpoint. As with every use of a key, the record comes first. */
final class CheckpointJudge {
  private static final Rejection TOO_EARLY =
      new Rejection(Reason.FEATURE_NOT_ENABLED, "checkpoints need a higher feature level");

  private final LiveState state;
  private final EntryWork work;
  private final RecordWriter records;

  CheckpointJudge(LiveState state, EntryWork work, RecordWriter records) {
    this.state = state;
    this.work = work;
    this.records = records;
  }

  /** A refusal leaves no record: the node asks again and again. */
  Outcome judge(Command command, CommandBody.SignCheckpoint sign) {
    if (state.features().rules() < AuditTree.SINCE) {
      return Outcome.rejected(0, TOO_EARLY);
    }
    if (state.seal().inForce()) {
      return Outcome.rejected(0, UseJudge.SEALED);
    }
    create(command, CheckpointKey.ED25519, sign.ed25519());
    create(command, CheckpointKey.ML_DSA, sign.mlDsa());
    List<CheckpointOrder.Signer> signers = new ArrayList<>();
    List<Detail> details = new ArrayList<>();
    for (CheckpointKey kind : List.of(CheckpointKey.ED25519, CheckpointKey.ML_DSA)) {
      Key key = state.key(kind.keyName());
      KeyVersion version = key == null ? null : state.versionOf(key, key.currentVersion());
      Rejection rejection =
          UseRules.check(key, version, UseKind.SIGN, /* mayUseCompromised= */ false, work.now());
      if (rejection != null || key == null || version == null) {
        return Outcome.rejected(0, Objects.requireNonNull(rejection));
      }
      signers.add(new CheckpointOrder.Signer(kind, key, version));
      details.add(new Detail("key", new KeyVersionName(key.name(), version.number()).toString()));
    }
    long sequence = records.write(command, "SIGN_CHECKPOINT", "*", 0, null, details);
    return Outcome.done(
        sequence, new CheckpointOrder(work.tree().current(), work.head(), work.now(), signers));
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
            work.now(),
            command.origin().principal());
    if (decision instanceof KeyDecision.Accepted made && work.keys().isOfThisEpoch(made.events())) {
      List<Detail> details = List.of(new Detail("algorithm", kind.algorithm().name()));
      String operation = Permission.CREATE_KEY.name();
      work.keys()
          .evolve(
              records.write(command, operation, name.toString(), 1, null, details), made.events());
    }
  }
}
