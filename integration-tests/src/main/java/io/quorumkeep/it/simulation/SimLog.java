// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.raft.AppendException;
import io.quorumkeep.raft.AppendException.Outcome;
import io.quorumkeep.raft.LogPosition;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Consensus as the cluster may see it: one sequence of committed entries, and everything that the
 * contract of {@code ReplicatedLog} leaves open about the way there.
 *
 * <p>There is one true leader, which not everybody knows and which need not be the only one that
 * believes to lead. Its entries are committed in the order in which it took them. When it is
 * replaced, some first part of those in progress survives and the rest is gone forever.
 */
final class SimLog {
  /** Of the entry with which a cluster begins. */
  static final long FIRST_TERM = 0;

  private static final long MILLISECOND = 1_000_000;
  private static final int MAX_UNDER_WAY = 4_096;

  /**
   * How many restarts of its node a copy of a batch may outlive. The state remembers 64 processes
   * of a node. A real copy outlives far fewer, because a leader takes batches in order, and drops
   * them when it no longer leads.
   */
  private static final int MAX_RESTARTS = 60;

  private final EventLoop loop;
  private final SimulationTrace journal;
  private final SeededRandom random;
  private final ReferenceReplica referenceReplica;
  private final SeededBug bug;
  private final long networkNanos;
  private final int maxEntryBytes;
  private final Scope world = new Scope();
  private final List<Committed> committed = new ArrayList<>();
  private final Map<String, List<Long>> processesByNode = new TreeMap<>();
  private final Deque<Proposal> underWay = new ArrayDeque<>();
  private List<SimNode> nodes = List.of();
  private @Nullable SimNode leader;
  private boolean stalls;
  private long term = FIRST_TERM;
  private long lastIndex;

  /** An entry that a quorum holds. */
  record Committed(LogPosition position, ByteString bytes) {}

  /** An entry on its way, and whoever waits for it. */
  private static final class Proposal {
    final SimNode node;
    final Scope life;
    final long term;
    final ByteString bytes;
    final Instant proposedAt;
    final CompletableFuture<LogPosition> answer = new CompletableFuture<>();
    boolean replicated;

    Proposal(SimNode node, long term, ByteString bytes, Instant proposedAt) {
      this.node = node;
      this.life = node.life();
      this.term = term;
      this.bytes = bytes;
      this.proposedAt = proposedAt;
    }
  }

  SimLog(
      EventLoop loop,
      SimulationTrace journal,
      SeededRandom random,
      ReferenceReplica referenceReplica,
      SimulationPlan plan,
      SeededBug bug) {
    this.loop = loop;
    this.journal = journal;
    this.random = random;
    this.referenceReplica = referenceReplica;
    this.networkNanos = plan.networkNanos();
    this.maxEntryBytes = plan.batches().maxEntryBytes();
    this.bug = bug;
  }

  void join(List<SimNode> all) {
    nodes = List.copyOf(all);
  }

  List<SimNode> nodes() {
    return nodes;
  }

  int size() {
    return committed.size();
  }

  Committed at(int number) {
    return committed.get(number);
  }

  /** How many committed entries there are up to {@code index}. */
  int countUpTo(long index) {
    int low = 0;
    int high = committed.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (committed.get(middle).position().index() <= index) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  void scan(long after, long last, BiPredicate<LogPosition, ByteString> visitor) {
    for (Committed entry : committed.subList(countUpTo(after), countUpTo(last))) {
      if (!visitor.test(entry.position(), entry.bytes())) {
        return;
      }
    }
  }

  long lastIndex() {
    return lastIndex;
  }

  @Nullable SimNode leader() {
    return leader;
  }

  CompletableFuture<LogPosition> propose(SimNode node, ByteString bytes) {
    if (bytes.size() > maxEntryBytes) {
      journal.violated("R6", node + " proposes an entry of " + bytes.size() + " bytes");
    }
    Proposal proposal = new Proposal(node, node.believedTerm(), bytes, referenceReplica.now());
    long delay = random.between(10_000L, networkNanos);
    if (!node.believesToLead() || journal.strikes(Fault.PROPOSAL_REFUSED, 30)) {
      fail(proposal, Outcome.NOT_PROPOSED, delay);
    } else {
      loop.after(delay, node.life(), () -> append(proposal));
    }
    return proposal.answer;
  }

  private void append(Proposal proposal) {
    if (leader != proposal.node || term != proposal.term || underWay.size() >= MAX_UNDER_WAY) {
      // Either is true of an entry that no quorum ever heard of.
      Outcome outcome = random.chance(500) ? Outcome.UNKNOWN : Outcome.NOT_PROPOSED;
      fail(proposal, outcome, random.between(0, 300 * MILLISECOND));
      return;
    }
    if (stalls) {
      return;
    }
    if (journal.strikes(Fault.PROPOSAL_LOST, 20)) {
      fail(proposal, Outcome.UNKNOWN, random.between(0, 2_000 * MILLISECOND));
      return;
    }
    underWay.add(proposal);
    long delay = networkNanos + random.between(0, networkNanos);
    if (journal.strikes(Fault.COMMITTED_LATE, 15)) {
      fail(proposal, Outcome.UNKNOWN, random.between(0, 20 * MILLISECOND));
      delay = random.between(100 * MILLISECOND, 3_000 * MILLISECOND);
    }
    if (bug == SeededBug.FALSE_REFUSAL && random.chance(300)) {
      fail(proposal, Outcome.NOT_PROPOSED, 0);
    }
    if (bug == SeededBug.ANSWER_BEFORE_COMMIT) {
      proposal.node.applyUncommitted(
          new LogPosition(term, lastIndex + underWay.size()), proposal.bytes);
    }
    loop.after(delay, world, () -> replicated(proposal));
  }

  private void replicated(Proposal proposal) {
    proposal.replicated = true;
    commitInOrder();
  }

  private void commitInOrder() {
    Proposal first = underWay.peek();
    while (first != null && first.replicated) {
      if (!isQuorumUp()) {
        loop.after(networkNanos * 10, world, this::commitInOrder);
        return;
      }
      underWay.remove();
      commit(first);
      first = underWay.peek();
    }
  }

  private void commit(Proposal proposal) {
    lastIndex += journal.strikes(Fault.INDEX_GAP, 50) ? 1 + random.between(1, 3) : 1;
    LogPosition position = new LogPosition(proposal.term, lastIndex);
    add(position, withOldBatches(proposal.bytes), proposal.proposedAt);
    if (proposal.life.isAlive() && !proposal.answer.isDone()) {
      proposal.node.whenApplied(position, () -> answer(proposal, position));
    }
    nodes.forEach(SimNode::pump);
  }

  private ByteString withOldBatches(ByteString entry) {
    if (!journal.strikes(Fault.BATCHES_AGAIN, 200)) {
      return entry;
    }
    ByteString old = random.pick(committed).bytes();
    // In protobuf one entry after another is an entry with the batches of both and the last clock.
    return batchesOf(old).allMatch(this::mayStillBeUnderWay) ? old.concat(entry) : entry;
  }

  private boolean mayStillBeUnderWay(Batch batch) {
    List<Long> processes = processesOf(batch);
    return processes.size() - processes.indexOf(batch.incarnation()) <= MAX_RESTARTS;
  }

  private List<Long> processesOf(Batch batch) {
    return processesByNode.computeIfAbsent(batch.node(), node -> new ArrayList<>());
  }

  private static Stream<Batch> batchesOf(ByteString entry) {
    return LogCodec.decodeEntry(entry).batches().stream();
  }

  private void add(LogPosition position, ByteString bytes, Instant proposedAt) {
    ByteString entry = BugInjector.entryAsCommitted(bug, bytes, referenceReplica.state());
    committed.add(new Committed(position, entry));
    batchesOf(entry)
        .filter(batch -> !processesOf(batch).contains(batch.incarnation()))
        .forEach(batch -> processesOf(batch).add(batch.incarnation()));
    journal.note(() -> "committed " + position + ", " + entry.size() + " bytes");
    referenceReplica.apply(position, entry, proposedAt);
  }

  /** The entry with which a cluster begins. */
  void begin(ByteString entry) {
    add(new LogPosition(term, ++lastIndex), entry, referenceReplica.now());
  }

  private void answer(Proposal proposal, LogPosition position) {
    if (journal.strikes(Fault.PROPOSAL_ANSWER_LOST, 20)) {
      fail(proposal, Outcome.UNKNOWN, random.between(0, 1_000 * MILLISECOND));
    } else {
      loop.after(
          random.between(0, 100_000), proposal.life, () -> proposal.answer.complete(position));
    }
  }

  private void fail(Proposal proposal, Outcome outcome, long delayNanos) {
    loop.after(
        delayNanos,
        proposal.life,
        () ->
            proposal.answer.completeExceptionally(
                new AppendException(outcome, "in the simulation")));
  }

  /** Makes any node the leader, if a quorum is up to elect one. */
  void elect() {
    elect(random.pick(nodes));
  }

  /** A node that leads hands over to one of the others. */
  void handOver(SimNode node) {
    if (leader == node) {
      elect(random.pick(nodes.stream().filter(each -> each != node).toList()));
    }
  }

  /** Makes this node the leader if it can vote, and otherwise another. */
  void elect(SimNode favourite) {
    List<SimNode> candidates = nodes.stream().filter(SimNode::isUp).toList();
    if (!isQuorumUp()) {
      return;
    }
    depose(underWay.isEmpty() ? 0 : random.below(underWay.size() + 1));
    SimNode elected =
        favourite.canVote()
            ? favourite
            : random.pick(nodes.stream().filter(SimNode::canVote).toList());
    term++;
    lastIndex++;
    leader = elected;
    stalls = false;
    journal.note(() -> elected + " leads in term " + term);
    for (SimNode node : candidates) {
      long delay = random.between(0, networkNanos);
      if (node != elected && node.believesToLead() && journal.strikes(Fault.TWO_LEADERS, 700)) {
        delay = random.between(50 * MILLISECOND, 2_000 * MILLISECOND);
      }
      tell(node, elected, delay);
    }
  }

  /** From now on the leader's proposals get nowhere and nobody says so, until another leads. */
  void stall() {
    stalls = true;
  }

  private void tell(SimNode node, SimNode elected, long delayNanos) {
    long inTerm = term;
    loop.after(delayNanos, node.life(), () -> node.learn(elected.id(), inTerm));
  }

  /** A node that starts hears from the leader. */
  void greet(SimNode node) {
    SimNode now = leader;
    if (now != null && now.isUp()) {
      tell(node, now, random.between(0, networkNanos * 4));
    }
  }

  boolean hasUncommittedEntries() {
    return !underWay.isEmpty();
  }

  /** Ends the leader's term. So many of its uncommitted entries outlive it. */
  void depose(int survivors) {
    for (int i = 0; i < survivors; i++) {
      commit(underWay.remove());
    }
    for (Proposal lost : underWay) {
      fail(lost, Outcome.UNKNOWN, random.between(0, 1_000 * MILLISECOND));
    }
    underWay.clear();
    leader = null;
  }

  /** A leader that is gone is missed after a while. */
  void watch() {
    SimNode now = leader;
    if (now == null || !now.isUp()) {
      elect();
    } else {
      // One that started while the leader was down has heard of none.
      nodes.stream().filter(node -> node.isUp() && node.believedTerm() == 0).forEach(this::greet);
    }
    loop.after(random.between(50 * MILLISECOND, 300 * MILLISECOND), world, this::watch);
  }

  private boolean isQuorumUp() {
    return nodes.stream().filter(SimNode::canVote).count() * 2 > nodes.size();
  }
}
