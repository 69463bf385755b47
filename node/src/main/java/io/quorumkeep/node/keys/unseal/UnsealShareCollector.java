// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.unseal;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.keys.seal.ShamirSeal;
import io.quorumkeep.node.keys.seal.UnsealException;
import io.quorumkeep.node.keys.seal.UnsealKey;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the shares that people enter at this node, and passes them on to the other members. So the
 * shares of an unseal key may be entered at different nodes, and each node needs nothing from the
 * others to open: not a leader, and not a log.
 *
 * <p>All work is done on one scheduler. Shares travel over mutually authenticated TLS only.
 */
public final class UnsealShareCollector {
  /** A share that was entered at another member. */
  public static final String METHOD = "EnterShare";

  private static final Logger LOG = LoggerFactory.getLogger(UnsealShareCollector.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration MEMORY = Duration.ofMinutes(15);

  private final EpochKeyring vault;
  private final @Nullable Dependencies deps;
  private @Nullable PeerChannel channel;
  private Supplier<List<PeerId>> others = List::of;
  private int taken;

  /** What it works with, if the node has an unseal key. */
  private record Dependencies(EpochKeyring vault, ShamirSeal shares, Scheduler scheduler) {}

  /**
   * Takes shares for a keyring.
   *
   * @param shares null if the node has no unseal key
   */
  public UnsealShareCollector(
      EpochKeyring vault, @Nullable ShamirSeal shares, Scheduler scheduler) {
    this.vault = vault;
    this.deps = shares == null ? null : new Dependencies(vault, shares, scheduler);
  }

  /**
   * How far people have come.
   *
   * @param whySealed empty if the node is open
   * @param unsealKey empty if the node takes no shares
   * @param entered the numbers of the shares that are here
   */
  public record Status(
      Optional<String> whySealed, String unsealKey, int threshold, List<Integer> entered) {}

  /**
   * What came of a share.
   *
   * @param number of the share; 0 if the node is open already, and the share was not looked at
   * @param liftedSeal the seal of the cluster that is to be lifted because there are enough shares;
   *     0 if there is none, or there are too few
   */
  public record Entered(int number, long liftedSeal) {}

  /**
   * What protects the root key of this node.
   *
   * @param providers each of them can open it
   * @param shares of the unseal key; 0 if that is not among the providers
   */
  public record Protection(List<String> providers, int shares, int threshold) {}

  public Protection protection() {
    List<String> providers = vault.rootKeyProviders();
    UnsealKey key = deps == null ? null : deps.shares().key();
    return key != null && providers.stream().anyMatch(name -> name.endsWith(" " + key.name()))
        ? new Protection(providers, key.shares(), key.threshold())
        : new Protection(providers, 0, 0);
  }

  /** Begins to pass shares on. */
  public void start(PeerChannel peers, Supplier<List<PeerId>> members) {
    if (deps != null) {
      deps.scheduler()
          .execute(() -> {
            channel = peers;
            others = members;
          });
    }
  }

  public Status status() {
    Optional<String> whySealed = vault.whySealed();
    return deps == null
        ? new Status(whySealed, "", 0, List.of())
        : new Status(
            whySealed,
            deps.shares().key().name(),
            deps.shares().key().threshold(),
            deps.shares().entered());
  }

  /**
   * Takes a share that somebody entered here. The future is done when the other members have it
   * too, or cannot be reached. It fails with {@link ShareRefusedException} if the share is refused.
   *
   * @param text is wiped
   */
  public CompletableFuture<Entered> enter(byte[] text) {
    return run(
        text,
        () -> {
          byte[] copy = text.clone();
          try {
            Entered entered = take(text);
            return pass(copy)
                .thenApply(liftedSeal ->
                    new Entered(entered.number(), Math.max(entered.liftedSeal(), liftedSeal)));
          } catch (UnsealException e) {
            Arrays.fill(copy, (byte) 0);
            throw new ShareRefusedException(String.valueOf(e.getMessage()), e);
          }
        });
  }

  /** Answers {@link #METHOD}. */
  public CompletableFuture<ByteString> onShare(ByteString share) {
    byte[] text = share.toByteArray();
    return run(text, () -> CompletableFuture.completedFuture(take(text)))
        .thenApply(entered -> ByteString.copyFromUtf8(Long.toString(entered.liftedSeal())));
  }

  private CompletableFuture<Entered> run(byte[] text, Supplier<CompletableFuture<Entered>> work) {
    if (deps == null) {
      Arrays.fill(text, (byte) 0);
      return CompletableFuture.failedFuture(
          new ShareRefusedException("this node has no unseal key, so it does not accept shares"));
    }
    return CompletableFuture.completedFuture(0)
        .thenComposeAsync(now -> work.get(), deps.scheduler());
  }

  private Entered take(byte[] text) {
    Dependencies known = Objects.requireNonNull(deps);
    if (!known.vault().isSealed()) {
      Arrays.fill(text, (byte) 0);
      return new Entered(0, 0);
    }
    // The last survivor of a cluster may have no other way to its keys.
    if (!others.get().isEmpty()) {
      try {
        known.shares().requireTrusted();
      } catch (UnsealException e) {
        Arrays.fill(text, (byte) 0);
        throw e;
      }
    }
    int number = known.shares().enter(text);
    LOG.info("share {} of unseal key {} was entered", number, known.shares().key().name());
    long seal = known.shares().isComplete() ? known.vault().lock().seal() : 0;
    if (seal != 0) {
      LOG.info("share threshold reached; this node unseals once the log has lifted seal {}", seal);
    } else if (known.shares().isComplete()) {
      boolean open = known.vault().unseal();
      known.shares().forget();
      LOG.info("share threshold reached; this node is {}", open ? "unsealed" : "still sealed");
    }
    taken++;
    int last = taken;
    known.scheduler().after(MEMORY, () -> forget(last));
    return new Entered(number, seal);
  }

  /** The keyring is open after a seal, so the shares are not needed any more. */
  public void opened() {
    if (deps != null) {
      deps.shares().forget();
    }
  }

  private void forget(int last) {
    if (deps != null && taken == last && !deps.shares().entered().isEmpty()) {
      deps.shares().forget();
      LOG.info("discarded the entered shares, because the threshold was not reached in time");
    }
  }

  /** Older builds answer with nothing. */
  private static long liftedSeal(ByteString answer) {
    return answer.isEmpty() ? 0 : Long.parseLong(answer.toStringUtf8());
  }

  /**
   * A member that does not get the share gets the epoch secrets from one that did.
   *
   * @return the seal that may be lifted because another member has enough shares; 0 if there is
   *     none
   */
  private CompletableFuture<Long> pass(byte[] text) {
    PeerChannel known = channel;
    if (known == null) {
      Arrays.fill(text, (byte) 0);
      return CompletableFuture.completedFuture(0L);
    }
    ByteString share = UnsafeByteOperations.unsafeWrap(text);
    List<CompletableFuture<Long>> calls =
        others.get().stream()
            .map(peer ->
                known
                    .call(peer, METHOD, share, TIMEOUT)
                    .whenComplete((answer, failure) -> {
                      if (failure != null) {
                        LOG.warn("{} did not accept a share that was entered here", peer);
                      }
                    })
                    .exceptionally(failure -> ByteString.EMPTY)
                    .thenApply(UnsealShareCollector::liftedSeal))
            .toList();
    return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
        .whenComplete((done, failure) -> Arrays.fill(text, (byte) 0))
        .thenApply(done -> calls.stream().mapToLong(CompletableFuture::join).max().orElse(0));
  }
}
