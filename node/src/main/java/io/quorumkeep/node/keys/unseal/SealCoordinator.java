// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.unseal;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.ClusterSeal;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.keys.seal.EpochFileException;
import io.quorumkeep.node.keys.seal.EpochKeyring;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locks and unlocks the keyring of this node as the log says, and asks the other members whether
 * they have done so too.
 *
 * <p>The secrets go at once, on the thread that applies the order. What takes longer is done on a
 * scheduler.
 */
public final class SealCoordinator {
  /** Asks a member whether it has carried out a seal. */
  public static final String CONFIRM_METHOD = "ConfirmSeal";

  /** Asks a member to draw a new root key. */
  public static final String ROTATE_METHOD = "RotateRootKey";

  private static final Logger LOG = LoggerFactory.getLogger(SealCoordinator.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final int MAX_LOOKS = 100;
  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  private final Dependencies deps;
  private final AutoUnsealer unsealer;
  private volatile ClusterSeal known;
  private volatile Supplier<List<PeerId>> others = List::of;
  private volatile PeerChannel channel =
      (peer, method, request, timeout) ->
          CompletableFuture.failedFuture(new IllegalStateException("this node is still starting"));

  /**
   * What it works with.
   *
   * @param self the name of this node
   * @param seal as of the last entry applied here
   * @param opened is told when the keyring is open again after a seal
   */
  public record Dependencies(
      String self,
      EpochKeyring vault,
      Scheduler scheduler,
      KeyMaterialService materials,
      Supplier<ClusterSeal> seal,
      Runnable opened) {}

  /** Which members say that they have done what was asked, and which did not say so in time. */
  public record Report(List<String> done, List<String> unconfirmed) {}

  /** Locks the keyring if the cluster is sealed as far as this node knows. */
  public SealCoordinator(Dependencies deps) {
    this.deps = deps;
    this.unsealer = new AutoUnsealer(deps.vault(), deps.scheduler());
    this.known = deps.seal().get();
    deps.vault().lock().passed(known.order());
    if (known.inForce()) {
      deps.vault().lock().close(known.order(), reason(known));
    }
  }

  /** Begins to open the keyring, or to keep it shut. */
  public void start(PeerChannel peers, Supplier<List<PeerId>> members) {
    channel = peers;
    others = members;
    deps.scheduler().execute(this::settle);
  }

  /**
   * To be called after each entry and snapshot, by the thread that applies. A seal that was lifted
   * since counts too: this node may have been open all the time.
   */
  public void poll() {
    ClusterSeal now = deps.seal().get();
    if (now.equals(known)) {
      return;
    }
    if (now.order() > known.order()) {
      deps.vault().lock().close(now.order(), reason(now));
    }
    known = now;
    deps.scheduler().execute(this::settle);
  }

  private static String reason(ClusterSeal seal) {
    return "the cluster was sealed by command at "
        + seal.at()
        + ". Audit record "
        + seal.order()
        + " says by whom and why";
  }

  private void settle() {
    ClusterSeal now = known;
    try {
      if (now.inForce() || deps.vault().lock().order() > now.order()) {
        deps.vault().settle();
      } else if (deps.vault().lock().order() != 0) {
        deps.vault().unlock(now.order());
        LOG.info("the seal of the cluster was lifted");
        if (deps.vault().unseal()) {
          deps.opened().run();
        }
      }
    } catch (EpochFileException e) {
      LOG.error("sealing did not complete; retrying", e);
      deps.scheduler().after(TIMEOUT, this::settle);
    }
    unsealer.start();
  }

  /** Done when this node has carried out whatever the log says by now. */
  public CompletableFuture<Void> settled() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    deps.scheduler().execute(() -> settle(MAX_LOOKS, done));
    return done;
  }

  private void settle(int polls, CompletableFuture<Void> done) {
    if (!known.equals(deps.seal().get()) && polls > 0) {
      deps.scheduler().after(POLL_INTERVAL, () -> settle(polls - 1, done));
    } else {
      settle();
      done.complete(null);
    }
  }

  /**
   * Waits until all members have carried out the last seal that was applied here, or do not answer.
   * Whoever asked for it may hear of its outcome before {@link #poll} does.
   */
  public CompletableFuture<Report> confirm() {
    long order = deps.seal().get().order();
    return askAll(CONFIRM_METHOD, ByteString.copyFromUtf8(Long.toString(order)), carriedOut(order));
  }

  /** Has all members draw a new root key. */
  public CompletableFuture<Report> rotateRootKeys() {
    return askAll(ROTATE_METHOD, ByteString.EMPTY, onRotate());
  }

  private CompletableFuture<Report> askAll(
      String method, ByteString request, CompletableFuture<?> here) {
    List<Answer> answers = new ArrayList<>();
    answers.add(new Answer(deps.self(), succeeded(deps.self(), method, here)));
    for (PeerId peer : others.get()) {
      CompletableFuture<?> there = channel.call(peer, method, request, TIMEOUT);
      answers.add(new Answer(peer.value(), succeeded(peer.value(), method, there)));
    }
    return CompletableFuture.allOf(
            answers.stream().map(Answer::succeeded).toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> new Report(members(answers, true), members(answers, false)));
  }

  private record Answer(String member, CompletableFuture<Boolean> succeeded) {}

  private static List<String> members(List<Answer> answers, boolean succeeded) {
    return answers.stream()
        .filter(answer -> answer.succeeded().join() == succeeded)
        .map(Answer::member)
        .sorted()
        .toList();
  }

  private static CompletableFuture<Boolean> succeeded(
      String member, String method, CompletableFuture<?> answer) {
    return answer.handle((done, failure) -> {
      if (failure != null) {
        LOG.warn("{} did not confirm {}", member, method, failure);
      }
      return failure == null;
    });
  }

  /** Answers {@link #CONFIRM_METHOD}, when this node has carried the seal out. */
  public CompletableFuture<ByteString> onConfirm(ByteString request) {
    return carriedOut(Long.parseLong(request.toStringUtf8())).thenApply(done -> ByteString.EMPTY);
  }

  /** Answers {@link #ROTATE_METHOD}, when this node has a new root key. */
  public CompletableFuture<ByteString> onRotate() {
    return CompletableFuture.supplyAsync(
        () -> {
          deps.vault().rotateRootKey();
          return ByteString.EMPTY;
        },
        deps.scheduler());
  }

  /** Done when the secrets are overwritten, also on disk, and no response is made with a key. */
  private CompletableFuture<Void> carriedOut(long order) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    deps.scheduler().execute(() -> poll(order, MAX_LOOKS, done));
    return done.thenCompose(settled -> deps.materials().unused());
  }

  private void poll(long order, int polls, CompletableFuture<Void> done) {
    try {
      if (known.order() >= order) {
        deps.vault().settle();
        done.complete(null);
      } else if (polls == 0) {
        throw new IllegalStateException("seal " + order + " was not applied here in time");
      } else {
        deps.scheduler().after(POLL_INTERVAL, () -> poll(order, polls - 1, done));
      }
    } catch (EpochFileException | IllegalStateException e) {
      done.completeExceptionally(e);
    }
  }
}
