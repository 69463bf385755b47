// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a backup archive holds. Every segment repeats it, so one conditional put changes it
 * atomically, and the last segment is all that an archiver needs to resume.
 *
 * @param startIndex the log has no gap between this index and {@code end}
 * @param oldestEpoch the secrets of all earlier epochs have been destroyed in the store
 * @param epoch the newest that the log has reached
 * @param bases complete base backups, oldest first
 * @param keys the secrets of the epochs that began after the oldest base, oldest first
 */
public record ArchiveCatalog(
    String clusterId,
    long startIndex,
    ArchivePosition end,
    int oldestEpoch,
    int epoch,
    List<Base> bases,
    List<EpochKey> keys) {

  /**
   * A base backup.
   *
   * @param keysDigest the SHA-256 of its sealed keys, which no other backup has
   * @param firstSegment no earlier segment has entries that follow this base
   */
  public record Base(BackupDescription description, String keysDigest, long firstSegment) {
    private static final int NAME_DIGITS = 16;

    public Base {
      requireDigest(keysDigest);
    }

    /** The name of its folder. */
    public String name() {
      return BinaryFormat.padded(index()) + "-" + keysDigest.substring(0, NAME_DIGITS);
    }

    public long index() {
      return description.index();
    }

    public int oldestEpoch() {
      return Collections.min(description.epochs());
    }

    public int newestEpoch() {
      return Collections.max(description.epochs());
    }
  }

  /** A key object: the secret of one epoch, sealed to the recovery recipients. */
  public record EpochKey(int epoch, String digest) {
    public EpochKey {
      requireDigest(digest);
    }
  }

  public ArchiveCatalog {
    bases = List.copyOf(bases);
    keys = List.copyOf(keys);
  }

  /** Digests become file names. */
  private static void requireDigest(String digest) {
    if (!digest.matches("[0-9a-f]{64}")) {
      throw new IllegalArgumentException("not a SHA-256 digest");
    }
  }

  public Optional<Base> newestBase() {
    return bases.isEmpty() ? Optional.empty() : Optional.of(bases.get(bases.size() - 1));
  }

  /** Whether a restore reaches {@link #end}. After a gap, it takes a new base. */
  public boolean isRestorableToEnd() {
    return newestBase().filter(base -> base.index() >= startIndex).isPresent();
  }

  /** A new archive, whose first base is still being written. */
  static ArchiveCatalog startingAt(Base base) {
    BackupDescription first = base.description();
    return new ArchiveCatalog(
        first.clusterId(),
        first.index(),
        ArchivePosition.of(first),
        base.oldestEpoch(),
        base.newestEpoch(),
        List.of(),
        List.of());
  }

  /** Leaves a gap, and continues the log after {@code base}. */
  ArchiveCatalog skippingTo(Base base) {
    return new ArchiveCatalog(
        clusterId,
        base.index(),
        ArchivePosition.of(base.description()),
        oldestEpoch,
        Math.max(epoch, base.newestEpoch()),
        bases,
        keys);
  }

  public ArchiveCatalog withEnd(ArchivePosition next) {
    return new ArchiveCatalog(clusterId, startIndex, next, oldestEpoch, epoch, bases, keys);
  }

  ArchiveCatalog withOldestEpoch(int oldest) {
    return new ArchiveCatalog(clusterId, startIndex, end, oldest, epoch, bases, keys);
  }

  ArchiveCatalog withEpoch(int reached) {
    return new ArchiveCatalog(clusterId, startIndex, end, oldestEpoch, reached, bases, keys);
  }

  ArchiveCatalog withKey(EpochKey key) {
    List<EpochKey> more = Stream.concat(keys.stream(), Stream.of(key)).toList();
    return new ArchiveCatalog(clusterId, startIndex, end, oldestEpoch, epoch, bases, more);
  }

  /** Whether a restore from any of these bases needs the key object of an epoch. */
  static boolean needsKey(List<Base> bases, long epoch) {
    return bases.isEmpty() || epoch > bases.get(0).newestEpoch();
  }

  /** Whether a base at this log index can still be added to these. */
  static boolean isNewer(List<Base> bases, long index) {
    return bases.isEmpty() || index > bases.get(bases.size() - 1).index();
  }

  /** Adds a base that is newer than all others. */
  ArchiveCatalog withBase(Base base) {
    // Another archiver may have pruned segments since this base began.
    long first = Math.max(base.firstSegment(), newestBase().map(Base::firstSegment).orElse(1L));
    Base added = new Base(base.description(), base.keysDigest(), first);
    return withBases(Stream.concat(bases.stream(), Stream.of(added)).toList());
  }

  /** Drops surplus bases, and those with a secret before {@code neededEpoch}. The newest stays. */
  ArchiveCatalog retaining(int count, int neededEpoch) {
    int first = Math.max(0, bases.size() - count);
    while (first < bases.size() - 1 && bases.get(first).oldestEpoch() < neededEpoch) {
      first++;
    }
    return withBases(bases.subList(first, bases.size()));
  }

  private ArchiveCatalog withBases(List<Base> next) {
    List<EpochKey> needed = keys.stream().filter(key -> needsKey(next, key.epoch())).toList();
    return new ArchiveCatalog(clusterId, startIndex, end, oldestEpoch, epoch, next, needed);
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeUTF(clusterId);
    out.writeLong(startIndex);
    end.writeTo(out);
    out.writeInt(oldestEpoch);
    out.writeInt(epoch);
    out.writeInt(bases.size());
    for (Base base : bases) {
      out.writeUTF(base.description().text());
      out.writeUTF(base.keysDigest());
      out.writeLong(base.firstSegment());
    }
    out.writeInt(keys.size());
    for (EpochKey key : keys) {
      out.writeInt(key.epoch());
      out.writeUTF(key.digest());
    }
  }

  static ArchiveCatalog readFrom(DataInputStream in) throws IOException {
    String clusterId = in.readUTF();
    long startIndex = in.readLong();
    ArchivePosition end = ArchivePosition.readFrom(in);
    int oldestEpoch = in.readInt();
    int epoch = in.readInt();
    List<Base> bases = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      bases.add(new Base(BackupDescription.parse(in.readUTF()), in.readUTF(), in.readLong()));
    }
    List<EpochKey> keys = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      keys.add(new EpochKey(in.readInt(), in.readUTF()));
    }
    return new ArchiveCatalog(clusterId, startIndex, end, oldestEpoch, epoch, bases, keys);
  }
}
