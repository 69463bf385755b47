// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.election.Voters;
import io.quorumkeep.raft.ratis.storage.BaseConfiguration;
import io.quorumkeep.raft.ratis.storage.ConfigurationHistory;
import io.quorumkeep.raft.ratis.storage.Configurations;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Keeps the configuration that Ratis holds equal to the one that follows from the snapshot and the
 * log.
 *
 * <p>It is restored wherever Ratis is known to lose it. A difference at any other time has an
 * unknown cause, so {@link #verify} fences the node.
 */
final class ConfigurationGuard {
  static final String UNKNOWN =
      "this node does not campaign, because its snapshot is from an older build, and it cannot tell"
          + " who the voters are. Start and upgrade the other voters;"
          + " see docs/operations/upgrades.md";

  private final ElectionState state;
  private final RaftServer.Division division;
  private final ConfigurationHistory history;
  private final HaltPolicy haltPolicy;

  private boolean isFenced;
  private volatile List<Voters> lastVerified = List.of();

  ConfigurationGuard(ElectionState state, ConfigurationHistory history, HaltPolicy haltPolicy) {

    this.state = state;
    this.division = state.division();
    this.history = history;

    this.haltPolicy = haltPolicy;
  }

  /** Gives Ratis the configuration that it should have. */
  void restore() throws IOException {
    synchronized (state.logLock()) {
      synchronized (division) {
        if (division.getInfo().isAlive()) {
          RaftConfiguration latest = latest(history.inForce());
          if (!Configurations.isSame(latest, division.getRaftConf())) {
            state.setConfiguration(latest);
          }
        }
      }
    }
  }

  /** Call it under the lock of the log, before Ratis gets an append. */
  void expect(List<LogEntryProto> entries) {
    history.expect(entries);
  }

  /** Runs a change that may truncate the log, under its lock. */
  void overwrite(Runnable change) throws IOException {
    // This caches the configurations while the files still match the log.
    history.inForce();
    try {
      state.writes().overwrite(change);
    } finally {
      restore();
    }
  }

  /** Call it under the lock of the log, as soon as Ratis has installed a snapshot. */
  void installed(BaseConfiguration base) throws IOException {
    history.rebase(base);
    state.setConfiguration(base.configuration());
  }

  /**
   * Checks the invariants that one node can check cheaply.
   *
   * @return the configurations that may be in force; empty if they are unknown, or the node is
   *     fenced or closing
   */
  List<Voters> verify() throws IOException {
    return state.atomically(() -> {
      if (isFenced || !division.getInfo().isAlive()) {
        return List.of();
      }
      List<RaftConfiguration> inForce = history.inForce();
      Optional<String> violation = violation(latest(inForce));
      if (violation.isEmpty()) {
        lastVerified = inForce.stream().map(Configurations::voters).toList();
        return lastVerified;
      }
      isFenced = true;
      haltPolicy.halt(
          "checking the invariants of Raft",
          new ReplicaFaultException(ReplicaFaultException.Kind.DIVERGED, violation.get()));
      return List.of();
    });
  }

  /** Whether a node votes in a configuration that the last {@link #verify} found. Never blocks. */
  boolean mayBeVoter(PeerId node) {
    return lastVerified.stream().anyMatch(voters -> voters.contains(node));
  }

  private Optional<String> violation(RaftConfiguration expected) throws IOException {
    if (!Configurations.isSame(expected, division.getRaftConf())) {
      return Optional.of(
          "its snapshot and log give the members "
              + expected
              + ", but it uses "
              + division.getRaftConf());
    }
    long term = division.getInfo().getCurrentTerm();
    LogPosition last = ElectionState.lastEntry(division);
    if (last.term() > term) {
      return Optional.of("it is in term " + term + ", but its log reaches term " + last.term());
    }
    if (division.getInfo().isLeader() && !state.self().equals(state.votedFor())) {
      return Optional.of("it leads term " + term + " without a durable vote for itself");
    }
    return Optional.empty();
  }

  private RaftConfiguration latest(List<RaftConfiguration> inForce) {
    return inForce.isEmpty() ? history.base().configuration() : inForce.get(inForce.size() - 1);
  }

  /** The configuration to store in a new snapshot. */
  BaseConfiguration asOf(LogPosition snapshot) throws IOException {
    synchronized (state.logLock()) {
      return history.asOf(snapshot);
    }
  }

  /** The last entry of the snapshot that this member started with, or last installed. */
  LogPosition snapshot() {
    return history.base().snapshot();
  }

  /** Answers another member that does not know the configuration of its snapshot. */
  Optional<LogEntryProto> find(TermIndex snapshot) throws IOException {
    return state.atomically(() -> history.find(snapshot));
  }

  /** Takes such an answer. It becomes durable with the next snapshot. */
  void learn(LogPosition snapshot, LogEntryProto entry) throws IOException {
    synchronized (state.logLock()) {
      BaseConfiguration base = BaseConfiguration.stored(snapshot, entry);
      if (base.isKnown() && !knowsCommitted() && snapshot.equals(snapshot())) {
        history.rebase(base);
        restore();
      }
    }
  }

  boolean knowsCommitted() {
    return history.knowsCommitted();
  }
}
