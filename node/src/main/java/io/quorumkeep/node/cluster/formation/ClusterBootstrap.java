// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.formation;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.keys.seal.EpochFileException;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.keys.seal.EpochTransferException;
import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.commit.InternalCommands;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftNode;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicatedLog;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bootstraps a cluster from empty nodes.
 *
 * <p>A leader draws the cluster's id and first epoch secret, gives the secret to the others, and
 * bootstraps only after a majority has it on disk: before that there can be no key, so none is ever
 * wrapped under a secret that may be lost with one node.
 *
 * <p>Each leader does so with a secret of its own, and the log decides. That no two of them get in
 * each other's way rests on terms:
 *
 * <ul>
 *   <li>A leader begins after a barrier in its own term. If no cluster was there then, none can
 *       come from an earlier term, for a bootstrap counts only in the term that it names.
 *   <li>A member takes no secret from a leader of another term than its own. So what a majority has
 *       stored is replaced only by a later leader, which would have seen the bootstrap.
 * </ul>
 *
 * <p>No cluster forms while the leader, or any member that answers it, has an objection from its
 * {@link BootstrapGuard}.
 *
 * <p>Confined to one thread, which may block for seconds.
 */
public final class ClusterBootstrap {
  /** Asks for the key with which an offer is to be encrypted. */
  public static final String KEY_METHOD = "HandoverKey";

  /** The offer of the first epoch's secret. */
  public static final String OFFER_METHOD = "OfferFirstSecret";

  private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrap.class);
  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final Duration ELECTION_INTERVAL = Duration.ofMillis(20);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration BOOTSTRAP_TIMEOUT = Duration.ofSeconds(10);

  /** Begins the response to an offer that the member's guard refuses. No fingerprint begins so. */
  private static final String VETO = "veto: ";

  private final Identity identity;
  private final EpochKeyring keyring;
  private final EntropySource entropy;
  private final Supplier<ClusterFacts> facts;
  private final InternalCommands commands;
  private final BootstrapGuard guard;
  private final boolean needsAllMembers;
  private volatile Optional<String> obstacle = Optional.empty();

  /** Whether this node has caught up with a leader and found no cluster. */
  private boolean isBlank;

  /** The term for which this node made the secret that it offers; none before the first. */
  private long preparedTerm = -1;

  private long refusedTerm = -1;

  /**
   * Who this node is.
   *
   * @param admin the first administrator, or null if the configuration names none
   * @param others the other initial members
   */
  public record Identity(Principal node, @Nullable Principal admin, List<PeerId> others) {
    public Identity {
      others = List.copyOf(others);
    }
  }

  public ClusterBootstrap(
      Identity identity,
      EpochKeyring keyring,
      EntropySource entropy,
      Supplier<ClusterFacts> facts,
      InternalCommands commands,
      PreviousClusterSources earlier) {
    this.guard = new BootstrapGuard(earlier);
    this.needsAllMembers = earlier.needsAllMembers();
    this.identity = identity;
    this.keyring = keyring;
    this.entropy = entropy;
    this.facts = facts;
    this.commands = commands;
  }

  /**
   * Takes steps until there is a cluster, or until the scheduler ends.
   *
   * @param formed is told once that there is one
   */
  public void start(RaftNode raft, Scheduler scheduler, Runnable formed) {
    PollingLoop loop =
        new PollingLoop(
            scheduler, () -> isElectingItself(raft.log()) ? ELECTION_INTERVAL : INTERVAL);
    loop.start(() -> {
      try {
        if (step(raft.log(), raft.channel())) {
          loop.stop();
          formed.run();
        }
      } catch (InterruptedException e) {
        loop.stop();
        Thread.currentThread().interrupt();
      }
    });
  }

  /**
   * Goes one step; blocks for seconds at most.
   *
   * @return whether there is a cluster
   */
  public boolean step(ReplicatedLog log, PeerChannel channel) throws InterruptedException {
    if (isFormed()) {
      return true;
    }
    RaftStatus status = log.status();
    if (!guard.isClear()) {
      // A node with a new disk in a healthy cluster only has to catch up, and asks nobody.
      isBlank = isBlank || (status.leader() != null && await(commands.barrier(), TIMEOUT) != null);
      if (!isBlank || isFormed() || !passesGuard()) {
        return false;
      }
    }
    if (!status.isLeader()) {
      report(Optional.empty());
    } else if (prepare(log, status.term())) {
      form(channel, status.term());
    }
    return isFormed();
  }

  /** Why there is no cluster yet; empty if there is one. Any thread may ask. */
  public Optional<String> problem() {
    if (isFormed()) {
      return Optional.empty();
    }
    return Optional.of(obstacle.orElse("the cluster is not bootstrapped yet"));
  }

  /** A cluster of one is about to have its leader, and no step asks anybody until then. */
  private boolean isElectingItself(ReplicatedLog log) {
    return identity.others().isEmpty() && !isBlank && log.status().leader() == null;
  }

  private boolean passesGuard() {
    report(guard.check());
    return guard.isClear();
  }

  private void report(Optional<String> now) {
    if (now.isPresent() && !now.equals(obstacle)) {
      LOG.warn("{}", now.get());
    }
    obstacle = now;
  }

  private boolean isFormed() {
    return !facts.get().clusterId().isEmpty();
  }

  /** Answers {@link #KEY_METHOD}. */
  public ByteString onKey() {
    return UnsafeByteOperations.unsafeWrap(keyring.newHandoverKey());
  }

  /**
   * Answers {@link #OFFER_METHOD} with the fingerprint of what is stored now, or with nothing if
   * this node has secrets that it must not overwrite, or with a veto.
   *
   * @throws EpochTransferException if the offer comes too late
   */
  public ByteString onOffer(ByteString offer, ReplicatedLog log) {
    if (isFormed()) {
      throw new EpochTransferException("the cluster is already bootstrapped");
    }
    if (!passesGuard()) {
      return ByteString.copyFromUtf8(VETO + obstacle.orElse(""));
    }
    long term = log.status().term();
    return isFree(term)
        ? ByteString.copyFromUtf8(keyring.accept(offer.toByteArray(), term))
        : ByteString.EMPTY;
  }

  /** Whether this node may store the secret of a new cluster; says once in a term why not. */
  private boolean isFree(long term) {
    Optional<String> conflict = keyring.conflictWith("");
    if (conflict.isPresent() && refusedTerm != term) {
      LOG.error("this node cannot bootstrap a cluster: {}", conflict.get());
      refusedTerm = term;
    }
    return conflict.isEmpty();
  }

  /** Makes a secret once in each term in which this node leads, if there is no cluster yet. */
  private boolean prepare(ReplicatedLog log, long term) throws InterruptedException {
    if (preparedTerm == term) {
      return true;
    }
    if (keyring.isSealed()) {
      // What it holds may open keys. Nobody can tell before this node has its root key.
      var unused = isFree(term);
      return false;
    }
    if (await(commands.barrier(), TIMEOUT) == null) {
      return false;
    }
    RaftStatus now = log.status();
    if (isFormed() || !now.isLeader() || now.term() != term) {
      return false;
    }
    if (identity.admin() == null) {
      LOG.error("the cluster is new: set bootstrap.admin to its first administrator, and restart");
    } else if (isFree(term)) {
      ByteBuffer random = ByteBuffer.wrap(entropy.bytes(16));
      try {
        keyring.createFirst(new UUID(random.getLong(), random.getLong()).toString());
      } catch (EpochFileException e) {
        report(
            Optional.of(
                "no cluster forms until this node can store its secret: " + e.getMessage()));
        return false;
      }
    }
    preparedTerm = term;
    return true;
  }

  private void form(PeerChannel channel, long term) throws InterruptedException {
    Principal admin = identity.admin();
    String clusterId = keyring.clusterId();
    String fingerprint = keyring.fingerprint(EpochSecrets.CANDIDATE);
    if (admin == null || fingerprint == null || !offerToMajority(channel, term, fingerprint)) {
      return;
    }
    CompletableFuture<CommandOutcome> done =
        commands.submit(
            new CommandBody.Bootstrap(clusterId, admin, fingerprint, term), BOOTSTRAP_TIMEOUT);
    CommandOutcome outcome = await(done, BOOTSTRAP_TIMEOUT);
    if (outcome != null && outcome.rejection() == null) {
      LOG.info("bootstrapped cluster {} with administrator {}", clusterId, admin);
    }
  }

  private boolean offerToMajority(PeerChannel channel, long term, String fingerprint)
      throws InterruptedException {
    int have = 1;
    Optional<String> objection = Optional.empty();
    for (PeerId peer : identity.others()) {
      CompletableFuture<ByteString> stored =
          channel
              .call(peer, KEY_METHOD, ByteString.EMPTY, TIMEOUT)
              .thenCompose(key ->
                  channel.call(
                      peer,
                      OFFER_METHOD,
                      UnsafeByteOperations.unsafeWrap(keyring.offer(term, key.toByteArray())),
                      TIMEOUT));
      ByteString answer = await(stored, TIMEOUT.multipliedBy(2));
      String text = answer == null ? "" : answer.toStringUtf8();
      if (text.equals(fingerprint)) {
        have++;
      } else if (text.startsWith(VETO)) {
        objection =
            Optional.of("node " + peer.value() + " reports: " + text.substring(VETO.length()));
      } else if (answer == null && needsAllMembers && objection.isEmpty()) {
        objection =
            Optional.of(
                "no cluster forms until node "
                    + peer.value()
                    + " is running and unsealed: its audit file may hold the chain of an earlier"
                    + " cluster");
      }
    }
    report(objection);
    return objection.isEmpty() && have > (identity.others().size() + 1) / 2;
  }

  /** The value, or null if there is none in time: the next step tries again. */
  private static <T> @Nullable T await(CompletableFuture<T> future, Duration timeout)
      throws InterruptedException {
    try {
      return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("a cluster bootstrap step failed", e);
      return null;
    }
  }
}
