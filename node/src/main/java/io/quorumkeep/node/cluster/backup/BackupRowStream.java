// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import io.quorumkeep.backup.BackupException;
import io.quorumkeep.node.state.digest.RowDigest;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * All rows one after the other: {@code u8 number of the table, u32 length, key, u32 length, value}.
 * A zero byte ends them.
 *
 * <p>Rows and not files of the store: so a backup holds nothing that was overwritten or deleted
 * before, and any later version of the store can take it.
 */
final class BackupRowStream {
  private static final int MAX_BYTES = 64 << 20;
  private static final int BATCH_BYTES = 4 << 20;
  private static final byte[] FIRST = new byte[0];

  private final RowReader rows;
  private final Table[] tables = Table.values();
  private final RowDigest digest = new RowDigest();
  private int table;
  private byte[] next = FIRST;
  private boolean ended;
  private byte[] rest = new byte[0];

  BackupRowStream(RowReader rows) {
    this.rows = rows;
  }

  /** The next bytes: {@code length}, or fewer at the end. */
  byte[] read(int length) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(length + (length >> 3));
    out.writeBytes(rest);
    while (out.size() < length && !ended) {
      fill(out, length);
    }
    byte[] all = out.toByteArray();
    int end = Math.min(length, all.length);
    rest = Arrays.copyOfRange(all, end, all.length);
    return Arrays.copyOf(all, end);
  }

  boolean isAtEnd() {
    return ended && rest.length == 0;
  }

  /** How far it has come, in thousandths. An estimate: nobody counts the rows beforehand. */
  int progress(long lastSequence) {
    double within = 0;
    if (next.length > 0) {
      boolean bySequence = tables[table] == Table.AUDIT || tables[table] == Table.EVENTS;
      within =
          bySequence
              ? RowKeys.sequenceOf(next) / (double) Math.max(1, lastSequence)
              : (next[0] & 0x7f) / 128.0;
    }
    return (int) Math.min(1_000, 1_000 * (table + within) / tables.length);
  }

  private void fill(ByteArrayOutputStream out, int length) {
    if (table == tables.length) {
      // A backup without its last part cannot be restored.
      digest.requireStoredIn(rows, "the store");
      out.write(0);
      ended = true;
      return;
    }
    Table current = tables[table];
    boolean[] full = {false};
    rows.scan(
        current,
        next,
        (key, value) -> {
          if (out.size() >= length) {
            next = key;
            full[0] = true;
            return false;
          }
          write(out, current, key, value);
          digest.add(current, key, value);
          return true;
        });
    if (!full[0]) {
      table++;
      next = FIRST;
    }
  }

  private static void write(ByteArrayOutputStream out, Table table, byte[] key, byte[] value) {
    out.write(table.number());
    out.writeBytes(length(key));
    out.writeBytes(key);
    out.writeBytes(length(value));
    out.writeBytes(value);
  }

  private static byte[] length(byte[] bytes) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array();
  }

  /**
   * Puts the rows of a stream into an empty store.
   *
   * @throws BackupException if the stream is no such rows, or comes from a later build
   */
  static void restore(InputStream in, KeyValueStore store) throws IOException {
    DataInputStream data = new DataInputStream(in);
    try {
      int number = data.readUnsignedByte();
      while (number != 0) {
        try (KeyValueStore.Batch batch = store.begin()) {
          for (int size = 0; number != 0 && size < BATCH_BYTES; number = data.readUnsignedByte()) {
            byte[] key = bytes(data);
            byte[] value = bytes(data);
            batch.put(table(number), key, value);
            size += key.length + value.length;
          }
          batch.commit();
        }
      }
    } catch (EOFException e) {
      throw BackupException.malformed("the backup ends in the middle of a row", e);
    }
    if (data.read() >= 0) {
      throw new BackupException("the backup has trailing data");
    }
  }

  private static Table table(int number) {
    for (Table each : Table.values()) {
      if (each.number() == number) {
        return each;
      }
    }
    throw new BackupException(
        "the backup has rows from a newer build: restore it with the build that the cluster ran");
  }

  private static byte[] bytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > MAX_BYTES) {
      throw new BackupException("the backup has a row with an invalid length");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }
}
