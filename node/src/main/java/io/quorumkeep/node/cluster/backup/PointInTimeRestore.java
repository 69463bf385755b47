// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import io.quorumkeep.backup.ArchiveCatalog;
import io.quorumkeep.backup.ArchivePosition;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.machine.LostAuditRecords;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Restores a backup archive to a point, and reads on to its end for what is lost.
 *
 * <p>The log holds commands, so only applying them shows their audit records. To go back, it is
 * therefore replayed twice: to its end in a scratch store, and then to the point.
 */
public final class PointInTimeRestore implements AutoCloseable {
  private final BackupArchiveReplay replay;
  private final Supplier<KeyValueStore> scratchStores;
  private final Consumer<String> say;
  private final List<LaterState> later = new ArrayList<>();
  private final Set<KeyVersionName> requested = new LinkedHashSet<>();
  private BackupArchiveReplay.@Nullable Outcome lastRead;
  private boolean isIncomplete;

  /** A state after the point, in a scratch store. */
  public static final class LaterState {
    private final KeyValueStore store;
    private final EpochSecrets secrets = new EpochSecrets();
    private long verifiedSequence;

    private LaterState(KeyValueStore store) {
      this.store = store;
    }

    public RowReader rows() {
      return store;
    }

    public EpochSecrets secrets() {
      return secrets;
    }
  }

  /** Takes at most two empty stores from {@code scratchStores}, and closes them with itself. */
  public PointInTimeRestore(
      BackupArchiveReplay replay, Supplier<KeyValueStore> scratchStores, Consumer<String> say) {
    this.replay = replay;
    this.scratchStores = scratchStores;
    this.say = say;
  }

  /**
   * Fills an empty store, and returns its position.
   *
   * @throws BackupException if the log does not lead from the base to the point
   */
  public ArchivePosition restore(
      ArchiveCatalog.Base base, RestorePoint point, KeyValueStore store, EpochSecrets secrets)
      throws IOException {
    ArchiveCatalog.Base newest = replay.baseFor(RestorePoint.END, null);
    if (point.equals(RestorePoint.END)) {
      ArchivePosition reached = replay.restore(base, store, secrets);
      if (reached.index() < newest.index()) {
        throw gapAfter(reached);
      }
      noteEnd(reached);
      return reached;
    }
    say.accept("reading to the end of the archive, for what happened after " + point);
    long[] lastIndex = {base.index()};
    BackupArchiveReplay.Outcome ahead =
        readAhead(
            base,
            position -> {
              if (point.includes(position)) {
                lastIndex[0] = position.index();
              }
            });
    ArchivePosition reached = ahead.verified();
    if (!point.isReachedBy(reached)) {
      throw gapAfter(ahead.orThrow());
    }
    noteEnd(reached.index() < newest.index() ? readPastGap(newest, reached) : reached);
    if (isIncomplete) {
      readPastDamage();
    }
    say.accept("restoring to " + point);
    return replay
        .replay(base, Math.min(lastIndex[0], reached.index()), store, secrets, position -> {})
        .orThrow();
  }

  private BackupArchiveReplay.Outcome readAhead(
      ArchiveCatalog.Base base, Consumer<ArchivePosition> applied) throws IOException {
    LaterState state = new LaterState(scratchStores.get());
    later.add(state);
    BackupArchiveReplay.Outcome outcome =
        replay.replay(base, Long.MAX_VALUE, state.store, state.secrets, applied);
    state.verifiedSequence = outcome.verified().auditSequence();
    lastRead = outcome;
    if (outcome.damage() != null) {
      say.accept("warning: " + outcome.damage().getMessage());
    }
    return outcome;
  }

  /** A later base has the audit records of a gap, unless retention has deleted them. */
  private ArchivePosition readPastGap(ArchiveCatalog.Base base, ArchivePosition gap)
      throws IOException {
    try {
      return readAhead(base, position -> {}).verified();
    } catch (BackupException e) {
      say.accept("warning: " + e.getMessage());
      return gap;
    }
  }

  /** Works on a copy of the secrets, because the later state must still open with its own. */
  private void readPastDamage() throws IOException {
    EpochSecrets known = latest().orElseThrow().secrets;
    try (EpochSecrets secrets = new EpochSecrets()) {
      known.epochs().forEach(epoch -> secrets.put(epoch, known, epoch));
      replay.readPast(Objects.requireNonNull(lastRead), secrets, this::noteNewMaterial);
    }
  }

  private void noteNewMaterial(CommandBody body) {
    if (body instanceof CommandBody.Due due && due.due().material() != null) {
      requested.add(new KeyVersionName(due.name(), due.due().newVersion()));
    } else if (body instanceof CommandBody.Request request
        && replay.read(request) instanceof ParsedRequest.ChangeKey change) {
      if (change.command() instanceof KeyCommand.Create create) {
        requested.add(new KeyVersionName(create.name(), 0));
      } else if (change.command() instanceof KeyCommand.Rotate rotate && rotate.newVersion() > 0) {
        requested.add(new KeyVersionName(rotate.name(), rotate.newVersion()));
      }
    }
  }

  private void noteEnd(ArchivePosition reached) {
    isIncomplete = reached.index() < replay.end().index();
    if (isIncomplete) {
      say.accept(
          "warning: the log cannot be replayed past "
              + BackupArchiveReplay.describe(reached)
              + ", but the old cluster reached "
              + BackupArchiveReplay.describe(replay.end()));
    }
  }

  private static BackupException gapAfter(ArchivePosition position) {
    return new BackupException(
        "the log has a gap after "
            + BackupArchiveReplay.describe(position)
            + ". Restore with --until record:"
            + position.auditSequence()
            + ", or from a later base");
  }

  /** Whether the end of the archive could not be read, so that restrictions may be missing. */
  public boolean isIncomplete() {
    return isIncomplete;
  }

  /** The newest state that was read; empty unless the restore went back. */
  public Optional<LaterState> latest() {
    return later.stream()
        .filter(state -> state.verifiedSequence > 0)
        .reduce((older, newer) -> newer);
  }

  /** Adds the audit records that follow the restored position. */
  public void addLostRecords(ArchivePosition restored, LostAuditRecords lost) {
    if (replay.end().auditSequence() > restored.auditSequence()) {
      lost.reached(replay.end().auditSequence());
    }
    requested.forEach(name -> lost.requested(name.key(), name.version()));
    long next = restored.auditSequence() + 1;
    for (LaterState state : later) {
      long first = Math.max(next, AuditRows.firstSequence(state.store));
      if (first <= state.verifiedSequence) {
        AuditRows.read(
            state.store,
            new JcaSha256(),
            first,
            (record, before, after) -> {
              lost.add(record, after);
              return record.sequence() < state.verifiedSequence;
            });
        next = state.verifiedSequence + 1;
      }
    }
  }

  @Override
  public void close() {
    later.forEach(state -> state.secrets.close());
    later.forEach(state -> state.store.close());
  }
}
