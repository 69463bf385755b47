// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.backup.ArchiveCatalog;
import io.quorumkeep.backup.ArchiveSegment;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;

/** Damages a backup archive, and replaces its recovery key and the seals of the nodes. */
record ArchiveMishaps(
    SimAdminClient admin, NavigableMap<String, byte[]> objects, DisasterInvariants invariants) {
  static final String FIRST_KEY = "first";
  private static final String SECOND_KEY = "second";
  private static final long MILLISECOND = 1_000_000;

  /** Like a rolling restart. Some nodes have both keys for a while. */
  void replaceRecoveryKey() {
    invariants.count("replaced recovery keys");
    for (SimNode node : admin.nodes()) {
      int removal = admin.random().between(1, 1_500);
      if (admin.random().chance(500)) {
        configure(node, admin.random().below(removal), List.of(FIRST_KEY, SECOND_KEY));
      }
      configure(node, removal, List.of(SECOND_KEY));
    }
  }

  /** Each node restarts with another seal provider, for which it replaces its root key. */
  void replaceSeal() {
    invariants.count("replaced seals");
    for (SimNode node : admin.nodes()) {
      admin
          .world()
          .loop()
          .after(
              admin.random().between(1, 1_500) * MILLISECOND,
              admin.life(),
              node::restartWithNewSeal);
    }
  }

  private void configure(SimNode node, int afterMillis, List<String> keys) {
    SimEnvironment world = admin.world();
    world
        .loop()
        .after(
            afterMillis * MILLISECOND,
            admin.life(),
            () -> world.safe().configure(node.id().value(), keys));
  }

  /** Deletes or corrupts the state of the newest base, or a segment after it but the last. */
  void damage() {
    damageArchive(/* onlyCorruptsBase= */ false);
  }

  /** Corrupts the state of the newest base. */
  void corruptBase() {
    damageArchive(/* onlyCorruptsBase= */ true);
  }

  private void damageArchive(boolean onlyCorruptsBase) {
    BackupArchive archive = new BackupArchive(new SimObjectStore(objects, "", (path, none) -> {}));
    try {
      ArchiveSegment head = archive.requireHead();
      ArchiveCatalog.Base base = head.catalog().newestBase().orElseThrow();
      List<String> needed =
          objects.keySet().stream()
              .filter(path -> isNeeded(path, base, head))
              .filter(path -> !onlyCorruptsBase || path.endsWith(BackupFiles.STATE))
              .toList();
      String path = admin.random().pick(needed);
      boolean deletes = !onlyCorruptsBase && admin.random().chance(500);
      byte[] content = Objects.requireNonNull(objects.remove(path)).clone();
      if (!deletes) {
        content[content.length / 2] ^= 1;
        objects.put(path, content);
      }
      admin.world().journal().note(() -> (deletes ? "lost " : "corrupted ") + path);
      invariants.damaged(base.index(), Math.max(base.index(), newestReadBack()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** An archiver stores the size of a base when it has read it back. */
  private long newestReadBack() {
    return objects.keySet().stream()
        .filter(path -> path.startsWith("bases/") && path.endsWith("/size"))
        .mapToLong(path -> Long.parseLong(path.split("[/-]", -1)[1]))
        .max()
        .orElse(0);
  }

  private static boolean isNeeded(String path, ArchiveCatalog.Base base, ArchiveSegment head) {
    if (!path.startsWith("log/")) {
      return path.endsWith(base.name() + "/" + BackupFiles.STATE);
    }
    long number = Long.parseLong(path.substring(path.lastIndexOf('/') + 1));
    return number >= base.firstSegment() && number < head.number();
  }
}
