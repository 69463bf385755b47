// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static java.util.Objects.requireNonNull;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.election.Voters;
import io.quorumkeep.raft.ratis.ScriptedNetwork.Route;
import io.quorumkeep.raft.ratis.storage.Configurations;
import io.quorumkeep.raft.ratis.storage.LogSegmentInspector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.function.CheckedConsumer;

/**
 * Checks Raft's invariants against all that the nodes of one cluster have held and sent. A node is
 * checked after each message that can change its log, so a violation shows even if the next message
 * repairs it.
 */
final class RaftInvariants implements ScriptedNetwork.Observer {
  private final Map<String, RatisNode> running;
  private final Map<LogPosition, Integer> contents = new ConcurrentHashMap<>();
  private final Map<LogPosition, Long> previousTerms = new ConcurrentHashMap<>();
  private final NavigableMap<TermIndex, RaftConfiguration> configurations =
      new ConcurrentSkipListMap<>();
  private final Map<Long, Long> committedTerms = new ConcurrentHashMap<>();

  /** For each term, the last entry that a node in that term knew to be committed. */
  private final NavigableMap<Long, TermIndex> committedBy = new ConcurrentSkipListMap<>();

  private final Map<Long, String> leaders = new ConcurrentHashMap<>();
  private final Map<String, String> votes = new ConcurrentHashMap<>();
  private final Map<String, TermIndex> readUpTo = new ConcurrentHashMap<>();
  private final AtomicReference<String> firstViolation = new AtomicReference<>("");

  RaftInvariants(Map<String, RatisNode> running) {
    this.running = running;
  }

  /**
   * Checks every node, and fails if any check so far has. The message begins with the invariant's
   * name.
   */
  void assertHold() {
    checkAll();
    String violation = requireNonNull(firstViolation.get());
    if (!violation.isEmpty()) {
      throw new AssertionError(violation);
    }
  }

  void checkAll() {
    running.keySet().forEach(this::check);
  }

  /**
   * Whether a node votes in the last committed configuration, or in any later one that some log has
   * had.
   */
  boolean mayBeVoter(String node) {
    TermIndex committed = configurations.floorKey(Collections.max(committedBy.values()));
    return configurations.tailMap(committed).values().stream()
        .anyMatch(each -> Configurations.voters(each).contains(new PeerId(node)));
  }

  @Override
  public void sent(Route route, Object request) {
    if (request instanceof AppendEntriesRequestProto append) {
      agree("one leader in a term", leaders, append.getLeaderTerm(), route.caller());
      append.getEntriesList().forEach(this::note);
    }
  }

  @Override
  public void handled(Route route, Object request) {
    if (request instanceof InstallSnapshotRequestProto
        || (request instanceof AppendEntriesRequestProto append && append.getEntriesCount() > 0)) {
      check(route.callee());
    }
  }

  @Override
  public void responding(Route route, Object request, Object response) {
    if (request instanceof RequestVoteRequestProto vote
        && response instanceof RequestVoteReplyProto reply
        && !vote.getPreVote()
        && reply.getServerReply().getSuccess()) {
      agree(
          "one vote in a term",
          votes,
          route.callee() + " in " + vote.getCandidateTerm(),
          route.caller());
    } else if (request instanceof AppendEntriesRequestProto append
        && response instanceof AppendEntriesReplyProto reply
        && reply.getMatchIndex() >= 0) {
      inspect(route.callee(), node -> checkWritten(node.division(), append));
    }
  }

  /** Ratis keeps entries in a buffer until it fsyncs them, so the files show what is durable. */
  private void checkWritten(RaftServer.Division node, AppendEntriesRequestProto append) {
    TermIndex last = TermIndex.valueOf(append.getEntries(append.getEntriesCount() - 1));
    Path files = node.getRaftStorage().getStorageDir().getCurrentDir().toPath();
    // A listing can miss a file that is being renamed. A later leader or a purge can remove the
    // entry.
    if (IntStream.range(0, 2).allMatch(attempt -> lacks(files, last))
        && node.getInfo().getCurrentTerm() == append.getLeaderTerm()
        && node.getRaftLog().getSnapshotIndex() < last.getIndex()) {
      violated("no acknowledgment before the write", node.getId() + " acknowledged " + last);
    }
  }

  private static boolean lacks(Path files, TermIndex entry) {
    try {
      return !position(entry).equals(LogSegmentInspector.in(files).at(entry.getIndex()));
    } catch (IOException | RuntimeException beingWritten) {
      return false;
    }
  }

  private void check(String name) {
    inspect(
        name,
        node ->
            node.electionState()
                .atomically(() -> {
                  if (!node.electionState().isInstallingSnapshot()) {
                    // During an overwrite, only the entries that were sent or read earlier are
                    // known.
                    boolean isReadable = !node.electionState().writes().isOverwritePending();
                    checkLog(name, node.division(), isReadable);
                    if (isReadable
                        || contents.containsKey(ElectionState.lastEntry(node.division()))) {
                      checkConfiguration(name, node.division());
                    }
                    checkLeader(name, node.division());
                  }
                  return name;
                }));
  }

  private void inspect(String name, CheckedConsumer<RatisNode, IOException> check) {
    RatisNode node = running.get(name);
    try {
      if (node != null && node.division().getInfo().isAlive()) {
        check.accept(node);
      }
    } catch (IOException | RuntimeException e) {
      if (node.division().getInfo().isAlive()) {
        violated("readable log", name + " failed with " + e);
      }
    }
  }

  private void checkLog(String name, RaftServer.Division node, boolean isReadable)
      throws IOException {
    RaftLog log = node.getRaftLog();
    long committed = log.getLastCommittedIndex();
    TermIndex read = readUpTo.get(name);
    long unread = read != null && log.contains(read) ? read.getIndex() + 1 : 0;
    SnapshotInfo snapshot = node.getStateMachine().getLatestSnapshot();
    if (snapshot != null) {
      noteCommitted(node, snapshot.getTermIndex());
    }
    // The lock keeps a purge out.
    AutoCloseableLock lock = ((RaftLogBase) log).readLock();
    try (lock) {
      TermIndex previous = null;
      TermIndex entry = log.getTermIndex(Math.max(0, log.getStartIndex()));
      for (; entry != null; previous = entry, entry = log.getTermIndex(entry.getIndex() + 1)) {
        if (previous != null) {
          agree("log matching", previousTerms, position(entry), previous.getTerm());
        }
        if (isReadable && entry.getIndex() >= unread) {
          note(log.get(entry.getIndex()));
          readUpTo.put(name, entry);
        }
        if (entry.getIndex() <= committed) {
          noteCommitted(node, entry);
        }
      }
    }
  }

  private void note(LogEntryProto entry) {
    agree("log matching", contents, position(TermIndex.valueOf(entry)), entry.hashCode());
    if (entry.hasConfigurationEntry()) {
      configurations.put(TermIndex.valueOf(entry), LogProtoUtils.toRaftConfiguration(entry));
    }
  }

  private void noteCommitted(RaftServer.Division node, TermIndex entry) {
    agree("one committed entry at an index", committedTerms, entry.getIndex(), entry.getTerm());
    committedBy.merge(
        node.getInfo().getCurrentTerm(),
        entry,
        (one, other) -> Collections.max(List.of(one, other)));
  }

  /**
   * Every term begins with a configuration, so by log matching a node's last entry determines its
   * configuration.
   */
  private void checkConfiguration(String name, RaftServer.Division node) {
    LogPosition last = ElectionState.lastEntry(node);
    var expected = configurations.floorEntry(TermIndex.valueOf(last.term(), last.index()));
    if (expected != null && !Configurations.isSame(expected.getValue(), node.getRaftConf())) {
      violated(
          "configuration follows from snapshot and log",
          name
              + " ends at "
              + last
              + ", which gives "
              + expected.getValue()
              + ", but it uses "
              + node.getRaftConf());
    }
  }

  private void checkLeader(String name, RaftServer.Division node) {
    if (node.getInfo().isLeader()) {
      long term = node.getInfo().getCurrentTerm();
      agree("one leader in a term", leaders, term, name);
      checkElection(name, term);
      for (TermIndex entry : committedBy.headMap(term).values()) {
        if (!node.getRaftLog().contains(entry)
            && entry.getIndex() > node.getRaftLog().getSnapshotIndex()) {
          violated("leader completeness", name + " leads term " + term + " without " + entry);
        }
      }
    }
  }

  /** A leader that the others' votes did not suffice for has counted its own. */
  private void checkElection(String leader, long term) {
    var first = configurations.ceilingEntry(TermIndex.valueOf(term, 0));
    if (first != null && first.getKey().getTerm() == term) {
      Voters voters = Configurations.voters(first.getValue());
      Predicate<PeerId> votedForIt = voter -> leader.equals(votes.get(voter + " in " + term));
      if (!voters.isQuorum(votedForIt)) {
        agree("one vote in a term", votes, leader + " in " + term, leader);
      }
      if (!voters.isQuorum(votedForIt)) {
        violated("a quorum elects", leader + " leads term " + term + " without one of " + voters);
      }
    }
  }

  private <K, V> void agree(String invariant, Map<K, V> seen, K key, V value) {
    V earlier = seen.putIfAbsent(key, value);
    if (earlier != null && !earlier.equals(value)) {
      violated(invariant, key + " has both " + earlier + " and " + value);
    }
  }

  private void violated(String invariant, String detail) {
    firstViolation.updateAndGet(first -> first.isEmpty() ? invariant + ": " + detail : first);
  }

  private static LogPosition position(TermIndex entry) {
    return new LogPosition(entry.getTerm(), entry.getIndex());
  }
}
