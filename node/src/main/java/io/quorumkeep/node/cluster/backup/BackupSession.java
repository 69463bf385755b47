// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupParts;
import io.quorumkeep.node.crypto.BackupKey;
import io.quorumkeep.node.state.store.KeyValueStore;
import org.jspecify.annotations.Nullable;

/** A backup that a client is reading in parts. Confined to one thread. */
final class BackupSession implements AutoCloseable {
  private final BackupDescription description;
  private final KeyValueStore.View view;
  private final BackupKey key;
  private final byte[] digest;
  private final BackupRowStream rows;
  private long parts;
  private @Nullable Part latest;
  private long readings;

  /**
   * One part.
   *
   * @param content encrypted
   * @param progress in thousandths
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Part(byte[] content, boolean last, int progress) {}

  /** Takes over the view and the key. */
  BackupSession(BackupDescription description, KeyValueStore.View view, BackupKey key) {
    this.description = description;
    this.view = view;
    this.key = key;
    this.digest = description.digest();
    this.rows = new BackupRowStream(view);
  }

  /** The next part, or the latest once more. Null if it is neither. */
  @Nullable Part read(long number) {
    readings++;
    if (number == parts - 1) {
      return latest;
    }
    if (number != parts || isOver()) {
      return null;
    }
    byte[] clear = rows.read(BackupParts.PART_BYTES);
    boolean last = rows.isAtEnd();
    latest =
        new Part(
            key.seal(BackupParts.nonce(number, last), digest, clear),
            last,
            last ? 1_000 : rows.progress(description.auditSequence()));
    parts++;
    if (last) {
      close();
    }
    return latest;
  }

  /** Whether all was read, so that it holds nothing but its last part. */
  boolean isOver() {
    return latest != null && latest.last();
  }

  /** How often somebody has read: tells whether it is still wanted. */
  long readings() {
    return readings;
  }

  /** May be called twice. */
  @Override
  public void close() {
    view.close();
    key.close();
  }
}
