// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Deletes what the catalog no longer lists, in the background. An outdated catalog is safe to use:
 * what it has dropped never returns, and nothing newer than its newest base is touched.
 *
 * <p>Another archiver may have begun to write a secret just before the catalog dropped it, so each
 * folder is fenced first: see {@link ObjectStore#putSecret}. An archiver of 0.4 ignores fences, and
 * a fence cannot stop a request that its sender has abandoned. So an epoch counts as destroyed only
 * after a pass that began a grace period later.
 */
final class ArchivePruner {
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

  /** Catches what another archiver wrote late. */
  private static final Duration INTERVAL = Duration.ofMinutes(10);

  private static final Pattern BASE_NAME = Pattern.compile("([0-9]{16})-[0-9a-f]{16}");

  private final BackupArchive archive;
  private final InstantSource clock;
  private final Consumer<String> log;
  private final Duration grace;
  private final ArchiverTask<Pass> secrets;
  private final ArchiverTask<Long> segments;
  private List<ArchiveCatalog.Base> retained = List.of();
  private Instant due = Instant.MIN;
  private long firstSegment;
  private int neededEpoch;
  private Instant graceEnd = Instant.MIN;
  private boolean beganAfterGrace;
  private int oldestEpoch;
  private long wantedSweep;
  private long swept;

  /**
   * No secret older than those of {@code retained} is left.
   *
   * @param postponed why other objects are, for example because of Object Lock
   * @param sweep what the cluster had asked for when the pass began
   */
  private record Pass(
      List<ArchiveCatalog.Base> retained, List<IOException> postponed, long sweep) {}

  ArchivePruner(BackupArchive archive, Archiver.Ports ports, Duration grace) {
    this.archive = archive;
    this.grace = grace;
    this.clock = ports.clock();
    this.log = ports.log();
    this.secrets = new ArchiverTask<>("destroy old bases and key objects", MAX_BACKOFF, ports);
    this.segments = new ArchiverTask<>("delete old segments", MAX_BACKOFF, ports);
  }

  /** The store holds no secret of an earlier epoch; 0 if that was not checked yet. */
  int oldestEpoch() {
    return oldestEpoch;
  }

  /**
   * A rollback can bring back what a catalog calls destroyed. So after damage, the cluster asks for
   * a new pass, and names its request by a log index.
   */
  void sweep(long index) {
    wantedSweep = index;
  }

  /** The request that the last pass has served, if it supports this catalog's claim; else 0. */
  long sweptFor(ArchiveCatalog catalog) {
    return swept > 0 && catalog.oldestEpoch() <= retained.get(0).oldestEpoch() ? swept : 0;
  }

  /** For a base that another archiver's has superseded. */
  void runSoon() {
    due = Instant.MIN;
  }

  /** Segments are a task of their own, so that an erasure does not wait for thousands of them. */
  void step(List<ArchiveCatalog.Base> bases) {
    Instant now = clock.instant();
    Pass done = secrets.poll();
    if (done != null) {
      retained = done.retained();
      swept = done.sweep();
      if (!done.postponed().isEmpty()) {
        log.accept(
            "cannot delete "
                + done.postponed().size()
                + " old bases or key objects yet, which hold no erased secret: "
                + done.postponed().get(0).getMessage());
      }
      if (beganAfterGrace) {
        oldestEpoch = retained.get(0).oldestEpoch();
      }
      due = beganAfterGrace ? now.plus(INTERVAL) : graceEnd;
    }
    boolean isDue = !bases.equals(retained) || !now.isBefore(due) || wantedSweep > swept;
    if (secrets.isReady() && !bases.isEmpty() && isDue) {
      if (bases.get(0).oldestEpoch() > neededEpoch) {
        neededEpoch = bases.get(0).oldestEpoch();
        graceEnd = now.plus(grace);
      }
      beganAfterGrace = !now.isBefore(graceEnd);
      long sweep = wantedSweep;
      secrets.start(secrets.inBackground(() -> new Pass(bases, destroyAllBut(bases), sweep)));
    }
    firstSegment = Objects.requireNonNullElse(segments.poll(), firstSegment);
    long first = retained.isEmpty() ? 0 : retained.get(0).firstSegment();
    if (segments.isReady() && first > firstSegment) {
      segments.start(segments.inBackground(() -> deleteSegmentsBefore(first)));
    }
  }

  /**
   * One locked object holds up neither the others, nor an erasure that does not concern it.
   *
   * @return why such objects are left
   */
  private List<IOException> destroyAllBut(List<ArchiveCatalog.Base> bases) throws IOException {
    int needed = bases.get(0).oldestEpoch();
    List<IOException> postponed = new ArrayList<>();
    List<IOException> blocking = new ArrayList<>();
    ObjectStore folders = archive.store().child(BackupArchive.BASES);
    for (String name : folders.retainedChildren()) {
      Matcher parts = BASE_NAME.matcher(name);
      if (parts.matches()
          && !ArchiveCatalog.isNewer(bases, Long.parseLong(parts.group(1)))
          && bases.stream().noneMatch(base -> base.name().equals(name))) {
        try {
          if (destroyBase(folders.child(name))) {
            deleteHidden(folders.child(name), postponed);
          }
        } catch (IOException e) {
          (holdsNothingBefore(needed, folders.child(name)) ? postponed : blocking).add(e);
        }
      }
    }
    ObjectStore epochs = archive.store().createChild(BackupArchive.EPOCHS);
    for (long epoch : BackupArchive.numbers(epochs.retainedChildren())) {
      if (!ArchiveCatalog.needsKey(bases, epoch)) {
        try {
          destroy(epochs.child(BinaryFormat.padded(epoch)), "");
        } catch (IOException e) {
          (epoch >= needed ? postponed : blocking).add(e);
        }
      }
    }
    if (!blocking.isEmpty()) {
      throw blocking.get(0);
    }
    return postponed;
  }

  /** A base without a readable manifest may hold any epoch. */
  private static boolean holdsNothingBefore(int epoch, ObjectStore base) {
    try {
      return Collections.min(new BackupFiles(base).description().epochs()) >= epoch;
    } catch (BackupException unreadable) {
      return false;
    }
  }

  static boolean destroyBase(ObjectStore folder) throws IOException {
    folder.abandon(BackupFiles.STATE);
    return destroy(folder, BackupFiles.KEYS);
  }

  /**
   * Destroys the secrets, whose names start with {@code secrets}, and removes their folder.
   *
   * @return false if the folder stays, with only the empty files of a fence
   */
  private static boolean destroy(ObjectStore folder, String secrets) throws IOException {
    if (folder.fence()) {
      return false;
    }
    folder.destroyAll(secrets);
    folder.remove();
    return true;
  }

  private long deleteSegmentsBefore(long first) throws IOException {
    List<String> folders = archive.store().child(BackupArchive.LOG).retainedChildren();
    List<IOException> locked = new ArrayList<>();
    for (long start : BackupArchive.numbers(folders).headSet(first)) {
      ObjectStore folder = archive.folderOf(start);
      if (start + BackupArchive.SEGMENTS_PER_FOLDER <= first) {
        folder.remove();
        deleteHidden(folder, locked);
      } else {
        for (long number : BackupArchive.numbers(folder.files()).headSet(first)) {
          folder.delete(BinaryFormat.padded(number));
        }
      }
    }
    if (!locked.isEmpty()) {
      log.accept("old segments stay until the next base: " + locked.get(0).getMessage());
    }
    return first;
  }

  private static void deleteHidden(ObjectStore folder, List<IOException> postponed) {
    try {
      folder.deleteHidden();
    } catch (IOException e) {
      postponed.add(e);
    }
  }
}
