// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import io.quorumkeep.backup.ArchiveCatalog;
import io.quorumkeep.backup.ArchiveLogReader;
import io.quorumkeep.backup.ArchivePosition;
import io.quorumkeep.backup.ArchiveSegment;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.LogChunk;
import io.quorumkeep.node.crypto.BackupKey;
import io.quorumkeep.node.crypto.BackupLogKey;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.UnwrapException;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.machine.BatchOwner;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.raft.LogPosition;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Loads a base of a backup archive, and applies the log that follows it through the state machine.
 *
 * <p>Trust starts at the base. Its epoch secrets authenticate the chunks and the later secrets, and
 * the audit chain must have the heads that the cluster put into the chunks.
 */
public final class BackupArchiveReplay {
  private static final ClusterStateMachine.Capacity CAPACITY =
      new ClusterStateMachine.Capacity(20_000, 16 << 20);

  private final BackupArchive archive;
  private final ArchiveSegment head;
  private final Function<byte[], SecretBytes> unseal;
  private final ClusterStateMachine.Rules rules;
  private final Consumer<String> progress;
  private Executor fetcher = Runnable::run;

  /**
   * Reads an archive up to {@code head}.
   *
   * @param unseal returns the plaintext of sealed keys
   */
  public BackupArchiveReplay(
      BackupArchive archive,
      ArchiveSegment head,
      Function<byte[], SecretBytes> unseal,
      ClusterStateMachine.Rules rules,
      Consumer<String> progress) {
    this.archive = archive;
    this.head = head;
    this.unseal = unseal;
    this.rules = rules;
    this.progress = progress;
  }

  /**
   * How far a replay got.
   *
   * @param verified the end of the last intact chunk, or the base
   * @param damage why the next chunk is unusable; null at the end of the log, or at a gap
   * @param lastSegment no earlier segment has entries that were not replayed
   */
  record Outcome(ArchivePosition verified, @Nullable BackupException damage, long lastSegment) {

    ArchivePosition orThrow() {
      if (damage != null) {
        throw explain(verified, damage);
      }
      return verified;
    }

    static BackupException explain(ArchivePosition verified, BackupException damage) {
      return new BackupException(
          damage.getMessage()
              + ". The log is intact up to "
              + describe(verified)
              + ". Use another copy of the archive, or give up the rest with 'restore --until"
              + " record:"
              + verified.auditSequence()
              + "'",
          damage);
    }
  }

  /** Fetches segments on this executor, and not on the calling thread. */
  public BackupArchiveReplay fetchingOn(Executor executor) {
    fetcher = executor;
    return this;
  }

  private ArchiveCatalog catalog() {
    return head.catalog();
  }

  /**
   * The newest base from which a point can be reached.
   *
   * @param name of the only base to consider; null for all
   * @throws BackupException if the archive does not cover the point
   */
  public ArchiveCatalog.Base baseFor(RestorePoint point, @Nullable String name) {
    List<ArchiveCatalog.Base> all = catalog().bases();
    if (all.isEmpty()) {
      throw new BackupException("the archive " + archive.store() + " has no complete base backup");
    }
    List<ArchiveCatalog.Base> bases =
        all.stream().filter(base -> name == null || base.name().equals(name)).toList();
    if (bases.isEmpty()) {
      throw new BackupException(
          "--base must be one of " + all.stream().map(ArchiveCatalog.Base::name).toList());
    }
    if (!point.equals(RestorePoint.END) && !point.isReachedBy(end())) {
      throw new BackupException(
          "the archive ends before "
              + point
              + ", at "
              + describe(end())
              + ". Omit --until to restore all of it");
    }
    ArchivePosition start = ArchivePosition.of(bases.get(0).description());
    return bases.stream()
        .filter(base -> point.includes(ArchivePosition.of(base.description())))
        .reduce((older, newer) -> newer)
        .orElseThrow(() ->
            new BackupException("the earliest point that can be restored is " + describe(start)));
  }

  /** Empty if the archive has lost its ID, which a restore does not need. */
  public String archiveId() throws IOException {
    try {
      return archive.id();
    } catch (NoSuchFileException e) {
      return "";
    }
  }

  /** The last position in the archive. A new base can be ahead of the log. */
  public ArchivePosition end() {
    return catalog()
        .newestBase()
        .map(base -> ArchivePosition.of(base.description()))
        .filter(base -> base.index() > catalog().end().index())
        .orElse(catalog().end());
  }

  /** Checks that the keys of a base and of all later epochs are at hand. Reads no state. */
  public void checkKeys(ArchiveCatalog.Base base) throws IOException {
    unseal.apply(archive.base(base).sealedKeys()).close();
    for (ArchiveCatalog.EpochKey key : catalog().keys()) {
      if (key.epoch() > base.newestEpoch()) {
        unseal.apply(archive.sealedKey(key)).close();
      }
    }
  }

  /**
   * Reads the base and the log up to a point, without decrypting them.
   *
   * @throws BackupException if anything is missing or corrupt
   */
  public void checkFiles(ArchiveCatalog.Base base, RestorePoint point) throws IOException {
    progress.accept("checking the base " + base.name() + " and its log");
    ArchivePosition verified = ArchivePosition.of(archive.base(base).verify(read -> {}));
    ArchiveLogReader log = new ArchiveLogReader(archive, base, head, fetcher);
    try {
      while (!point.isReachedBy(verified)) {
        LogChunk chunk = log.next();
        if (chunk == null) {
          break;
        }
        verified = chunk.header().end();
      }
    } catch (BackupException e) {
      throw Outcome.explain(verified, e);
    }
  }

  /** Restores from the newest base. */
  public ArchivePosition restore(KeyValueStore store, EpochSecrets secrets) throws IOException {
    return restore(baseFor(RestorePoint.END, null), store, secrets);
  }

  /**
   * Restores a base and all the log that continues it.
   *
   * @param store is empty
   * @param secrets is empty, and gets the secrets that the restored state needs
   * @return before {@link #end} if the cluster purged entries that no archiver had read
   * @throws BackupException if anything on the way is missing, corrupt or forged
   */
  public ArchivePosition restore(
      ArchiveCatalog.Base base, KeyValueStore store, EpochSecrets secrets) throws IOException {
    return replay(base, Long.MAX_VALUE, store, secrets, position -> {}).orThrow();
  }

  /** Replays no entry after {@code lastIndex}, and reports the position after each. */
  Outcome replay(
      ArchiveCatalog.Base base,
      long lastIndex,
      KeyValueStore store,
      EpochSecrets secrets,
      Consumer<ArchivePosition> applied)
      throws IOException {
    ClusterStateMachine state = load(base, store, secrets);
    ArchivePosition verified = positionOf(state.facts());
    ArchiveLogReader log = new ArchiveLogReader(archive, base, head, fetcher);
    long entries = Math.max(1, Math.min(lastIndex, end().index()) - base.index());
    long reported = 0;
    try {
      while (verified.index() < lastIndex) {
        LogChunk chunk = log.next();
        if (chunk == null) {
          break;
        }
        for (LogChunk.Entry entry : open(chunk, state.erasure().secrets().firstKey(), secrets)) {
          if (entry.index() > state.facts().appliedIndex() && entry.index() <= lastIndex) {
            state.apply(new LogPosition(entry.term(), entry.index()), entry.data());
            applied.accept(positionOf(state.facts()));
          }
        }
        if (chunk.header().end().index() <= lastIndex) {
          requireHead(chunk.header().end(), positionOf(state.facts()));
        }
        verified = positionOf(state.facts());
        long percent = 100 * (verified.index() - base.index()) / entries;
        if (percent / 10 > reported / 10) {
          progress.accept("replayed " + percent + "% of the log, to " + describe(verified));
          reported = percent;
        }
      }
    } catch (BackupException e) {
      return new Outcome(verified, e, log.lastSegment());
    }
    keepNeeded(state, secrets);
    return new Outcome(verified, null, log.lastSegment());
  }

  /**
   * Passes on the commands of all intact segments past the point where a replay stopped. They
   * cannot be applied, because their outcome depends on the entries that are missing.
   *
   * @param secrets as that replay left them
   */
  void readPast(Outcome stopped, EpochSecrets secrets, Consumer<CommandBody> commands)
      throws IOException {
    progress.accept("reading the segments after the damage, for the names of lost keys");
    long unreadable = 0;
    for (long number = stopped.lastSegment(); number <= head.number(); number++) {
      try {
        LogChunk chunk = archive.segment(number).chunk();
        if (chunk != null && chunk.header().end().index() > stopped.verified().index()) {
          open(chunk, chunk.header().epoch() - 1, secrets).stream()
              .filter(entry -> entry.index() > stopped.verified().index())
              .flatMap(entry -> LogCodec.decodeEntry(entry.data()).batches().stream())
              .flatMap(batch -> batch.commands().stream())
              .forEach(command -> commands.accept(command.body()));
        }
      } catch (BackupException e) {
        unreadable++;
      }
    }
    progress.accept("segments that cannot be read, and may hold further keys: " + unreadable);
  }

  ParsedRequest.Change read(CommandBody.Request request) {
    return rules.requests().read(request, rules.highestLevel()).change();
  }

  private ClusterStateMachine load(
      ArchiveCatalog.Base base, KeyValueStore store, EpochSecrets secrets) {
    progress.accept("loading the base " + base.name() + " of " + base.description().takenAt());
    BackupFiles files = archive.base(base);
    try (SecretBytes opened = unseal.apply(files.sealedKeys())) {
      new BackupReader(files).restore(opened, store, secrets);
    }
    return new ClusterStateMachine(
        store,
        new BatchOwner("", 0, (number, outcomes) -> {}),
        rules,
        (role, term) -> {},
        CAPACITY);
  }

  private List<LogChunk.Entry> open(LogChunk chunk, int oldestNeeded, EpochSecrets secrets)
      throws IOException {
    LogChunk.Header header = chunk.header();
    // There is room for only a few secrets, and the log may span many erasures.
    int oldest = Math.min(oldestNeeded, Collections.max(secrets.epochs()));
    secrets.epochs().stream().filter(epoch -> epoch < oldest).forEach(secrets::remove);
    for (ArchiveCatalog.EpochKey key : catalog().keys()) {
      if (key.epoch() > Collections.max(secrets.epochs()) && key.epoch() <= header.epoch()) {
        try (SecretBytes opened = unseal.apply(archive.sealedKey(key))) {
          BackupKey.readEpoch(key.epoch(), opened, secrets);
        } catch (UnwrapException e) {
          throw new BackupException(
              "the key object of epoch " + key.epoch() + " is not from this cluster", e);
        }
      }
    }
    if (!secrets.has(header.epoch())) {
      throw missingSecret(header.epoch());
    }
    try (BackupLogKey key = new BackupLogKey(secrets, header.epoch(), catalog().clusterId())) {
      return LogChunk.decodeEntries(key.open(header.encode(), chunk.ciphertext().toByteArray()));
    } catch (UnwrapException e) {
      throw new BackupException(
          "the log after entry " + header.afterIndex() + " was changed or forged", e);
    }
  }

  /** An archiver that catches up names an earlier record. A later head covers that one too. */
  private static void requireHead(ArchivePosition expected, ArchivePosition actual) {
    if (expected.auditSequence() >= actual.auditSequence()
        && !expected.auditHead().equals(actual.auditHead())) {
      throw new BackupException(
          "the replayed audit chain differs from the cluster's at record "
              + expected.auditSequence());
    }
  }

  /** A successor starts its own erasure, so it does not inherit a secret that is only on offer. */
  private static void keepNeeded(ClusterStateMachine state, EpochSecrets secrets) {
    SortedMap<Integer, String> needed =
        state.erasure().needed().headMap(state.erasure().epoch() + 1);
    secrets.epochs().stream().filter(epoch -> !needed.containsKey(epoch)).forEach(secrets::remove);
    needed.forEach((epoch, fingerprint) -> {
      if (!secrets.has(epoch, state.facts().clusterId(), fingerprint)) {
        throw missingSecret(epoch);
      }
    });
  }

  private static BackupException missingSecret(int epoch) {
    return new BackupException("the archive lacks the secret of epoch " + epoch);
  }

  public static ArchivePosition positionOf(ClusterFacts facts) {
    ChainHead audit = facts.auditHead();
    return new ArchivePosition(
        facts.appliedIndex(),
        facts.logTime(),
        audit.sequence(),
        HexFormat.of().formatHex(audit.digest()));
  }

  /** A position, for messages. */
  public static String describe(ArchivePosition position) {
    return "audit record " + position.auditSequence() + " of " + position.time();
  }
}
