// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Timestamp;
import io.quorumkeep.node.domain.offsite.OffsiteMark;
import io.quorumkeep.node.domain.offsite.OffsiteRule;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.offsite.SiteLoss;
import io.quorumkeep.v1.OffsiteCopy;
import io.quorumkeep.v1.OffsiteStatus;
import io.quorumkeep.v1.WaiveOffsitePolicyResponse;
import java.time.Instant;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The off-site state as protobuf messages. */
final class OffsiteMessages {
  private OffsiteMessages() {}

  static OffsiteStatus status(OffsiteRule rule, int epoch, long auditSequence) {
    OffsiteState state = rule.state();
    long confirmed = state.confirmedSequence();
    OffsiteStatus.Builder out =
        OffsiteStatus.newBuilder()
            .setRequiredCopies(state.policy().required())
            .setConfirmedSequence(confirmed)
            .setUnconfirmedRecords(Math.max(0, auditSequence - confirmed))
            .setUnconfirmedChanges(state.hasUnconfirmedChanges())
            .setWaitingVersions(rule.waiting().size())
            .addAllRecoveryKeys(state.recoveryKeys().ofAnyMember())
            .addAllRemovedRecoveryKeys(state.recoveryKeys().removed())
            .setDependsOnLocalDisk(state.dependsOnLocalDisk())
            .setWaivedVersions(rule.waiting().waived(state))
            .setUnconfirmedOlderVersions(
                state.hasPolicy() && confirmed < state.backlog().released());
    SiteLoss loss = new SiteLoss(state, epoch, rule.waiting().waived(state), rule.now());
    out.setKeyLoss(message(loss.keys())).setChangeLoss(message(loss.changes()));
    set(state.confirmedAt(), out::setConfirmTime);
    set(waiverEnd(rule), out::setWaiverEndTime);
    set(state.lastBackupAt(), out::setLastBackupTime);
    set(state.lastDrillAt(), out::setLastDrillTime);
    SortedSet<String> names = new TreeSet<>(state.policy().copies());
    state.marks().forEach(mark -> names.add(mark.copy()));
    for (String name : names) {
      OffsiteMark mark = state.mark(name);
      out.addCopies(
          message(mark)
              .setInPolicy(state.policy().copies().contains(name))
              .setProblem(state.explain(mark).orElse("")));
    }
    state.forgotten().forEach(mark -> out.addForgottenCopies(message(mark)));
    return out.build();
  }

  private static OffsiteCopy.Builder message(OffsiteMark mark) {
    OffsiteCopy.Builder copy =
        OffsiteCopy.newBuilder()
            .setName(mark.copy())
            .setConfirmedSequence(mark.sequence())
            .addAllEpochs(mark.knownEpochs())
            .setArchiveId(mark.archiveId())
            .setHighestSequence(mark.archive().highestSequence())
            .setLocation(mark.archive().location())
            .setLocalDisk(mark.archive().localDisk())
            .addAllRecoveryKeys(mark.archive().recoveryKeys());
    set(mark.confirmedAt(), copy::setConfirmTime);
    return copy;
  }

  private static io.quorumkeep.v1.SiteLoss message(SiteLoss.Verdict verdict) {
    return io.quorumkeep.v1.SiteLoss.newBuilder()
        .setNoneLost(verdict.kind() == SiteLoss.Kind.NONE)
        .setSomeLost(verdict.kind() == SiteLoss.Kind.SOME)
        .setText(verdict.text())
        .build();
  }

  static WaiveOffsitePolicyResponse waiver(OffsiteRule rule) {
    WaiveOffsitePolicyResponse.Builder out = WaiveOffsitePolicyResponse.newBuilder();
    set(waiverEnd(rule), out::setEndTime);
    return out.build();
  }

  private static @Nullable Instant waiverEnd(OffsiteRule rule) {
    return rule.state().isWaived(rule.now()) ? rule.state().waiverEnd() : null;
  }

  private static void set(@Nullable Instant time, Consumer<Timestamp> field) {
    if (time != null) {
      field.accept(TimeMessages.of(time));
    }
  }
}
