// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.node.crypto.BackupKey;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.EscrowSealer;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.runtime.time.Scheduler;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ReplicaFaultException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backups that clients are currently reading from this node. Each holds a view of the store, so
 * there are few, and one that nobody reads any more is closed after a minute.
 *
 * <p>Parts can be asked for at any node, which fetches them from the one that has the view. So a
 * client needs no way to one certain node.
 *
 * <p>All work is done on one scheduler.
 */
public final class BackupSessions {
  /** Asks another member for a part of a backup that it has open. */
  public static final String METHOD = "ReadBackup";

  private static final Logger LOG = LoggerFactory.getLogger(BackupSessions.class);

  /** Backups that are read, and those that are over and wait for their minute to end. */
  private static final int MAX_OPEN = 2;

  private static final int MAX_REMEMBERED = 16;
  private static final int NAME_BYTES = 16;
  private static final Duration IDLE = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Dependencies deps;
  private final Map<String, BackupSession> open = new LinkedHashMap<>();
  private volatile @Nullable PeerChannel channel;

  /**
   * What it works with.
   *
   * @param node the name of this node
   * @param cluster the name of the cluster with its trust domain
   */
  public record Dependencies(
      String node,
      String cluster,
      KeyValueStore store,
      EpochSecrets secrets,
      EscrowSealer sealer,
      EntropySource entropy,
      Scheduler scheduler,
      HaltPolicy halt) {}

  /**
   * A backup that can be read now.
   *
   * @param name by which it is read; a secret of whoever began it
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Started(String name, BackupDescription description, byte[] sealedKeys) {}

  /**
   * A part as it is given out.
   *
   * @param progress in thousandths
   */
  public record Chunk(ByteString content, boolean last, int progress) {
    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    private static Chunk of(BackupSession.Part part) {
      return new Chunk(
          UnsafeByteOperations.unsafeWrap(part.content()), part.last(), part.progress());
    }

    private ByteString encode() {
      byte[] header =
          ByteBuffer.allocate(HEADER_BYTES).put((byte) (last ? 1 : 0)).putInt(progress).array();
      return UnsafeByteOperations.unsafeWrap(header).concat(content);
    }

    /** Null if there is no such part. */
    private static @Nullable Chunk decode(ByteString answer) {
      if (answer.size() < HEADER_BYTES) {
        return null;
      }
      ByteBuffer header = answer.substring(0, HEADER_BYTES).asReadOnlyByteBuffer();
      return new Chunk(answer.substring(HEADER_BYTES), header.get() == 1, header.getInt());
    }
  }

  public BackupSessions(Dependencies deps) {
    this.deps = deps;
  }

  /** Begins to ask other members. */
  public void start(PeerChannel peers) {
    channel = peers;
  }

  /**
   * Begins a backup of the state as it is now. The future fails with {@link RequestFailedException}
   * if that cannot be.
   */
  public CompletableFuture<Started> begin() {
    return !deps.sealer().isConfigured()
        ? CompletableFuture.failedFuture(
            new RequestFailedException(RequestFailure.ARCHIVE_NOT_CONFIGURED))
        : CompletableFuture.supplyAsync(this::openBackup, deps.scheduler());
  }

  private Started openBackup() {
    if (open.values().stream().filter(backup -> !backup.isOver()).count() >= MAX_OPEN
        || open.size() >= MAX_REMEMBERED) {
      throw new RequestFailedException(RequestFailure.OVERLOADED);
    }
    KeyValueStore.View view = deps.store().view();
    BackupKey key = BackupKey.generate(deps.entropy());
    try {
      BackupDescription description = describe(new StateReader(view));
      byte[] sealed;
      try (SecretBytes secrets = key.with(deps.secrets(), description.epochs())) {
        sealed = deps.sealer().seal(secrets);
      }
      String name = HexFormat.of().formatHex(deps.entropy().bytes(NAME_BYTES));
      BackupSession begun = new BackupSession(description, view, key);
      open.put(name, begun);
      deps.scheduler().after(IDLE, () -> closeIfIdle(name, 0));
      LOG.info("starting a backup of the state at index {}", description.index());
      return new Started(deps.node() + "/" + name, description, sealed);
    } catch (RuntimeException e) {
      key.close();
      view.close();
      throw e;
    }
  }

  /** Only the secrets that living material needs: what was destroyed and erased stays so. */
  private BackupDescription describe(StateReader state) {
    ClusterFacts facts = state.cluster();
    ErasureState erasure = state.erasure();
    List<Integer> epochs = new ArrayList<>();
    erasure
        .secrets()
        .forEach((epoch, fingerprint) -> {
          if (epoch == erasure.epoch() || erasure.materials().byEpoch().containsKey(epoch)) {
            if (!deps.secrets().has(epoch, facts.clusterId(), fingerprint)) {
              throw new RequestFailedException(RequestFailure.SEALED);
            }
            epochs.add(epoch);
          }
        });
    return new BackupDescription(
        facts.clusterId(),
        deps.cluster(),
        facts.logTime(),
        facts.appliedTerm(),
        facts.appliedIndex(),
        facts.auditHead().sequence(),
        HexFormat.of().formatHex(facts.auditHead().digest()),
        state.features().featureLevel(),
        epochs);
  }

  private void closeIfIdle(String name, long readings) {
    BackupSession backup = open.get(name);
    if (backup == null) {
      return;
    }
    if (backup.readings() == readings) {
      if (!backup.isOver()) {
        LOG.info("closing an idle backup");
      }
      close(name);
    } else {
      long now = backup.readings();
      deps.scheduler().after(IDLE, () -> closeIfIdle(name, now));
    }
  }

  private void close(String name) {
    BackupSession backup = open.remove(name);
    if (backup != null) {
      backup.close();
    }
  }

  /**
   * Reads one part, here or from the member that has it.
   *
   * @param backup as {@link Started#name} says
   * @return null if there is no such backup or part
   */
  public CompletableFuture<@Nullable Chunk> read(String backup, long part) {
    int slash = backup.indexOf('/');
    if (slash < 1 || !PeerId.isName(backup.substring(0, slash))) {
      return CompletableFuture.completedFuture(null);
    }
    String owner = backup.substring(0, slash);
    String name = backup.substring(slash + 1);
    if (owner.equals(deps.node())) {
      return here(name, part);
    }
    PeerChannel peers = channel;
    return peers == null
        ? CompletableFuture.failedFuture(new RequestFailedException(RequestFailure.SHUTTING_DOWN))
        : peers
            .call(new PeerId(owner), METHOD, ByteString.copyFromUtf8(name + " " + part), TIMEOUT)
            .handle((answer, failure) -> {
              if (failure != null) {
                LOG.debug("{} did not return a part of its backup", owner, failure);
                throw new RequestFailedException(RequestFailure.OUTCOME_UNKNOWN);
              }
              return Chunk.decode(answer);
            });
  }

  /** Answers {@link #METHOD}. */
  public CompletableFuture<ByteString> onRead(ByteString request) {
    String[] asked = request.toStringUtf8().split(" ", -1);
    if (asked.length != 2) {
      return CompletableFuture.completedFuture(ByteString.EMPTY);
    }
    return here(asked[0], Long.parseLong(asked[1]))
        .thenApply(piece -> piece == null ? ByteString.EMPTY : piece.encode());
  }

  private CompletableFuture<@Nullable Chunk> here(String name, long number) {
    return CompletableFuture.supplyAsync(
        () -> {
          BackupSession backup = open.get(name);
          try {
            BackupSession.Part part = backup == null ? null : backup.read(number);
            return part == null ? null : Chunk.of(part);
          } catch (ReplicaFaultException e) {
            deps.halt().halt("reading a backup", e);
            throw e;
          }
        },
        deps.scheduler());
  }

  /** Closes all, before the store is closed. */
  public void stop() {
    deps.scheduler().execute(() -> List.copyOf(open.keySet()).forEach(this::close));
  }

  public List<String> cloneSources() {
    return new StateReader(deps.store()).ancestors().cloneSources();
  }
}
