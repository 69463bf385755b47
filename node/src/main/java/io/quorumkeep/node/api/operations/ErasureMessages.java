// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.erasure.Attestation;
import io.quorumkeep.node.domain.erasure.ErasureCertificate;
import io.quorumkeep.node.domain.erasure.ErasurePhase;
import io.quorumkeep.node.domain.erasure.ErasureRun;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.offsite.OffsiteErasure;
import io.quorumkeep.node.domain.offsite.OffsiteMark;
import io.quorumkeep.node.domain.offsite.OffsitePolicy;
import io.quorumkeep.node.domain.offsite.OffsiteRule;
import io.quorumkeep.v1.Erasure;
import io.quorumkeep.v1.ErasureMember;
import java.time.Instant;

/** Erasures as protobuf messages. */
final class ErasureMessages {
  private ErasureMessages() {}

  static Erasure erasure(ErasureState state, OffsiteRule offsite) {
    Erasure.Builder out =
        Erasure.newBuilder()
            .setPhase(io.quorumkeep.v1.ErasurePhase.ERASURE_PHASE_IDLE)
            .setEpoch(state.epoch())
            .setMaterials(state.materials().total())
            .setDestroyedVersions(state.destroyed().total())
            .setCertificates(state.certificates());
    Instant last = state.lastErasedAt();
    if (last != null) {
      out.setLastCompleteTime(TimeMessages.of(last));
    }
    ErasureRun run = state.run();
    if (run != null) {
      addRun(out, state, run);
      addArchives(out, run, new OffsiteErasure(offsite.state(), offsite.now()));
    }
    return out.build();
  }

  private static void addArchives(Erasure.Builder out, ErasureRun run, OffsiteErasure offsite) {
    for (OffsiteMark archive : offsite.state().archives()) {
      ErasureMember.Builder member =
          ErasureMember.newBuilder()
              .setNode(archive.copy())
              .setHoldsSecret(archive.epochs().contains(run.toEpoch()));
      if (!archive.mayHoldEpochBefore(run.toEpoch())) {
        member.setAttestation(attestation(offsite.attestation(archive)));
      }
      out.addMembers(member);
    }
  }

  private static void addRun(Erasure.Builder out, ErasureState state, ErasureRun run) {
    out.setPhase(phase(run.phase()))
        .setFromEpoch(run.toEpoch() - 1)
        .setToEpoch(run.toEpoch())
        .setStartTime(TimeMessages.of(run.startedAt()))
        .setStartedBy(run.startedBy())
        .setReason(run.reason())
        .setTotal(run.total())
        .addAllSkippedListeners(run.skipped())
        .setRemaining(state.remaining());
    for (String name : run.members()) {
      ErasureMember.Builder member =
          ErasureMember.newBuilder().setNode(name).setHoldsSecret(run.holders().contains(name));
      for (Attestation attestation : run.attestations()) {
        if (attestation.member().equals(name)) {
          member.setAttestation(attestation(attestation));
        }
      }
      out.addMembers(member);
    }
  }

  static io.quorumkeep.v1.ErasureCertificate certificate(ErasureCertificate certificate) {
    io.quorumkeep.v1.ErasureCertificate.Builder out =
        io.quorumkeep.v1.ErasureCertificate.newBuilder()
            .setNumber(certificate.number())
            .setEpoch(certificate.epoch())
            .setStartTime(TimeMessages.of(certificate.startedAt()))
            .setTurnTime(TimeMessages.of(certificate.turnedAt()))
            .setCompleteTime(TimeMessages.of(certificate.completedAt()))
            .setStartedBy(certificate.startedBy())
            .setReason(certificate.reason())
            .setDestroyedVersions(certificate.destroyedVersions())
            .setRewrapped(certificate.rewrapped());
    for (String skipped : certificate.skipped()) {
      if (skipped.startsWith(OffsitePolicy.ARCHIVES)) {
        out.addForgottenArchives(skipped);
      } else {
        out.addSkippedListeners(skipped);
      }
    }
    certificate.attestations().forEach(each -> out.addAttestations(attestation(each)));
    return out.build();
  }

  private static io.quorumkeep.v1.Attestation attestation(Attestation attestation) {
    return io.quorumkeep.v1.Attestation.newBuilder()
        .setNode(attestation.member())
        .setTime(TimeMessages.of(attestation.attestedAt()))
        .setSnapshotIndex(attestation.snapshotIndex())
        .setFirstLogIndex(attestation.firstLogIndex())
        .build();
  }

  private static io.quorumkeep.v1.ErasurePhase phase(ErasurePhase phase) {
    return switch (phase) {
      case DISTRIBUTING -> io.quorumkeep.v1.ErasurePhase.ERASURE_PHASE_DISTRIBUTING;
      case REWRAPPING -> io.quorumkeep.v1.ErasurePhase.ERASURE_PHASE_REWRAPPING;
      case PURGING -> io.quorumkeep.v1.ErasurePhase.ERASURE_PHASE_PURGING;
    };
  }
}
