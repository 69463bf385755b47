// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.healing;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.cluster.membership.PeerMessages;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.member.MemberState;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.peer.v1.FaultReport;
import io.quorumkeep.peer.v1.FaultResponse;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Responds to fenced members, and remembers their faults for status requests. Thread-safe. */
public final class FaultReportHandler implements PeerChannel.OpenHandler {
  /** Open to non-members, so that a node learns that it was removed while it was fenced. */
  public static final String METHOD = "ReportFault";

  static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(4);

  private final Dependencies deps;
  private final Map<String, Received> reports = new ConcurrentHashMap<>();

  /** The parts of the responding replica. State is as of the last applied entry. */
  public record Dependencies(
      Supplier<RaftNode> raft,
      InternalCommands commands,
      Supplier<ClusterFacts> facts,
      Supplier<Features> features,
      Supplier<Membership> membership,
      Supplier<ErasureState> epochs,
      EpochSecrets secrets,
      TimeSource time) {}

  private record Received(String text, long atNanos) {}

  public FaultReportHandler(Dependencies deps) {
    this.deps = deps;
  }

  @Override
  public CompletableFuture<ByteString> handle(PeerId caller, ByteString request) {
    FaultReport report;
    try {
      report = FaultReport.parseFrom(request);
    } catch (InvalidProtocolBufferException e) {
      return CompletableFuture.failedFuture(e);
    }
    List<String> names = members().stream().map(member -> member.id().value()).toList();
    reports.keySet().retainAll(names);
    if (!names.contains(caller.value())) {
      return CompletableFuture.completedFuture(respond(report, /* upToDate= */ false));
    }
    String kind = ReplicaFault.oneLine(report.getKind());
    String detail = ReplicaFault.oneLine(report.getDetail());
    String text = kind + ": " + detail + ". " + ReplicaFault.oneLine(report.getStatus());
    reports.put(caller.value(), new Received(text.strip(), deps.time().nanos()));
    CompletableFuture<?> committed =
        report.getAudit()
            ? audit(new CommandBody.RecordFault(caller.value(), kind, detail, /* healed= */ false))
            : deps.commands().submit(InternalCommands.BARRIER, COMMIT_TIMEOUT);
    return committed.handle((done, failure) -> respond(report, failure == null));
  }

  /** Completes when this node has caught up after a heal, and the audit trail says so. */
  public CompletableFuture<?> auditHeal(String self, ReplicaFault fault) {
    var healed =
        new CommandBody.RecordFault(self, fault.kind().name(), fault.detail(), /* healed= */ true);
    return deps.commands().barrier().thenCompose(caughtUp -> audit(healed));
  }

  /**
   * Returns the faults of fenced members, by name.
   *
   * @param lastHeard when each member last responded to this node. A fenced member does not
   *     respond, so a later response means that it is back
   */
  public Map<String, String> faults(Map<String, Instant> lastHeard) {
    Map<String, String> faults = new TreeMap<>();
    reports.forEach((member, report) -> {
      Instant reported = deps.time().now().minusNanos(deps.time().nanos() - report.atNanos());
      if (lastHeard.getOrDefault(member, Instant.MIN).isAfter(reported)) {
        reports.remove(member, report);
      } else {
        faults.put(member, report.text());
      }
    });
    return faults;
  }

  private CompletableFuture<CommandOutcome> audit(CommandBody.RecordFault command) {
    boolean supported = Feature.RECORDED_FAULTS.isEnabledAt(deps.features().get().featureLevel());
    return deps.commands().submit(supported ? command : InternalCommands.BARRIER, COMMIT_TIMEOUT);
  }

  private ByteString respond(FaultReport report, boolean upToDate) {
    String clusterId = deps.facts().get().clusterId();
    FaultResponse.Builder response = FaultResponse.newBuilder().setClusterId(clusterId);
    members().forEach(member -> response.addMembers(PeerMessages.toMessage(member)));
    if (upToDate && !clusterId.isEmpty()) {
      LogPosition entry = new LogPosition(report.getCommittedTerm(), report.getCommittedIndex());
      response
          .setUpToDate(true)
          .setHasSecrets(hasSecrets(clusterId))
          .setLacksEntry(deps.raft().get().lacks(entry));
    }
    return response.build().toByteString();
  }

  private boolean hasSecrets(String clusterId) {
    return deps.epochs().get().needed().entrySet().stream()
        .allMatch(epoch -> deps.secrets().has(epoch.getKey(), clusterId, epoch.getValue()));
  }

  /**
   * Raft lists a joining node only once it has caught up, which it cannot do while it is fenced.
   */
  private List<Peer> members() {
    List<Peer> members = new ArrayList<>(deps.raft().get().log().status().members());
    deps.membership()
        .get()
        .members()
        .forEach((name, member) -> {
          PeerId id = new PeerId(name);
          if (member.state() == MemberState.JOINING
              && members.stream().map(Peer::id).noneMatch(id::equals)) {
            members.add(
                new Peer(
                    id,
                    member.contact().peerAddress(),
                    member.contact().clientAddress(),
                    /* voter= */ false));
          }
        });
    return members;
  }
}
