// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.cluster.healing.FaultReporter;
import io.quorumkeep.node.cluster.healing.HealDecision;
import io.quorumkeep.node.cluster.healing.HealJournal;
import io.quorumkeep.node.cluster.healing.Quarantine;
import io.quorumkeep.node.cluster.healing.ReplicaFault;
import io.quorumkeep.node.cluster.membership.PeerMessages;
import io.quorumkeep.node.keys.seal.EpochFile;
import io.quorumkeep.node.keys.seal.EpochFileException;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.peer.v1.FaultResponse;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.ratis.PeerDiagnosticClient;
import io.quorumkeep.raft.ratis.RaftStorageSummary;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Heals one fault of a node whose replica is closed. Only {@link #problem} is thread-safe. */
public final class ReplicaHealer {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaHealer.class);
  private static final long FIRST_PAUSE_MILLIS = 250;
  private static final long MAX_PAUSE_MILLIS = 5_000;

  private final NodeConfig config;
  private final HealJournal journal;
  private final Quarantine quarantine;
  private volatile ReplicaFault fault;
  private volatile String status = "It is asking the other members whether it may heal";
  private boolean persisted;

  public ReplicaHealer(
      NodeConfig config, HealJournal journal, Quarantine quarantine, ReplicaFault fault) {
    this.config = config;
    this.journal = journal;
    this.quarantine = quarantine;
    this.fault = fault;
  }

  /** Why the node is not ready, and what happens next. */
  public String problem() {
    return "this node is fenced because "
        + fault.description()
        + ". "
        + status
        + ". See docs/operations/healing.md";
  }

  /**
   * Keeps the node fenced across restarts. A failed write is retried, as exiting would lose the
   * fault.
   */
  public void persistFault() {
    if (persisted || fault.kind().recursAtStartup()) {
      return;
    }
    try {
      journal.recordFault(fault);
      persisted = true;
    } catch (UncheckedIOException e) {
      LOG.error("cannot persist the fault; will retry", e);
    }
  }

  /**
   * Asks the other members until they can do without this node's data, and then discards it.
   *
   * @return false if {@code stop} came first
   */
  public boolean heal(CountDownLatch stop) throws InterruptedException {
    RaftSettings raft =
        NodeSettings.raftSettings(
            config, journal.rejoin().map(HealJournal.Rejoin::members).orElse(List.of()));
    RaftStorageSummary stored = RaftStorageSummary.read(raft);
    if (stored.holdsLostEntries()) {
      preserve();
    }
    PeerId self = raft.self().id();
    Map<PeerId, Peer> peers = new LinkedHashMap<>();
    Stream.concat(raft.initialPeers().stream(), stored.voters().stream())
        .forEach(peer -> peers.put(peer.id(), peer));
    FaultReporter reporter = new FaultReporter(fault, stored.committed());
    try (PeerDiagnosticClient client =
        new PeerDiagnosticClient(raft.tls(), self, List.of(raft.self()))) {
      client.followRenewals();
      long pause = 0;
      while (!stop.await(pause, TimeUnit.MILLISECONDS)) {
        peers.remove(self);
        client.introduce(List.copyOf(peers.values()));
        Map<PeerId, FaultResponse> responses =
            reporter.ask(client.channel(), List.copyOf(peers.keySet())).join();
        List<Peer> members = members(responses);
        if (decide(self, responses).heals() && tryDiscardData(members)) {
          return true;
        }
        persistFault();
        reporter.setStatus(status);
        // The stored addresses may be outdated, so the configured ones are tried in turn.
        boolean triedConfigured =
            raft.initialPeers().stream()
                .allMatch(peer -> peer.id().equals(self) || peers.containsValue(peer));
        List<Peer> fallback = triedConfigured ? stored.voters() : raft.initialPeers();
        (members.isEmpty() ? fallback : members).forEach(peer -> peers.put(peer.id(), peer));
        pause = Math.min(MAX_PAUSE_MILLIS, Math.max(FIRST_PAUSE_MILLIS, 2 * pause));
      }
    }
    return false;
  }

  private HealDecision decide(PeerId self, Map<PeerId, FaultResponse> responses) {
    HealDecision decision =
        HealDecision.of(
            new HealDecision.Local(
                self,
                fault,
                EpochFile.clusterIdOf(epochFile()),
                journal.history(),
                config.store().maxHealsPerDay()),
            responses);
    if (decision.action() == HealDecision.Action.PRESERVE) {
      preserve();
    }
    if (!status.equals(decision.reason())) {
      status = decision.reason();
      LOG.warn("{}", problem());
    }
    return decision;
  }

  private void preserve() {
    if (fault.kind() != ReplicaFault.Kind.HOLDS_LOST_ENTRIES) {
      fault = fault.withKind(ReplicaFault.Kind.HOLDS_LOST_ENTRIES);
      persisted = false;
    }
  }

  private boolean tryDiscardData(List<Peer> members) {
    try {
      reclaimSpace();
      journal.heal(new HealJournal.Rejoin(fault, members), this::discardData);
      return true;
    } catch (UncheckedIOException | EpochFileException e) {
      status = "It " + e.getMessage() + ": check the disk and its free space";
      LOG.error("cannot heal yet; will retry", e);
      return false;
    }
  }

  private void discardData() {
    if (fault.kind() == ReplicaFault.Kind.EPOCH_FILE_DAMAGED) {
      EpochFile.wipe(epochFile());
      LOG.info("overwrote the corrupt epoch file; fetching the secrets from the other members");
    } else {
      quarantine.moveIn(
          fault, List.of(config.audit().file().path(), config.audit().evidence().file()));
      LOG.info("moved the log and store to {}; rejoining without a vote", quarantine.directory());
      // A diverged replica may have numbered a seal wrongly, and then no later entry would lift it.
      // Every seal that it has applied is lifted by now, because a majority has its secrets.
      EpochFile.clearSealMarker(epochFile());
      reclaimSpace();
    }
  }

  private void reclaimSpace() {
    quarantine.deleteIfShortOfSpace(config.dataDirectory().toFile().getUsableSpace());
  }

  private Path epochFile() {
    return config.dataDirectory().resolve("epoch");
  }

  /** The members according to one peer, preferably one that is up to date. */
  private static List<Peer> members(Map<PeerId, FaultResponse> responses) {
    return responses.values().stream()
        .max(Comparator.comparing(FaultResponse::getUpToDate))
        .stream()
        .flatMap(response -> response.getMembersList().stream())
        .map(PeerMessages::fromMessage)
        .toList();
  }
}
