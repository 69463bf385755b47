// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.audit;

import io.quorumkeep.text.SavedText;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.zip.ZipException;

/**
 * Reads the records of a file: one JSON value a line, as the nodes' file sink has them, or as other
 * tools write them again, with more white space or in an array. The file may be compressed by gzip.
 */
public final class AuditFile {
  private static final int MAX_RECORD_BYTES = 1 << 20;
  private static final int BUFFER_BYTES = 1 << 16;

  private final InputStream in;

  /** Plain fields, for every byte passes here, and a stream would take a lock for each. */
  private byte[] record = new byte[BUFFER_BYTES];

  private int size;

  // Where in a record the reading is.
  private int depth;
  private boolean quoted;
  private boolean escaped;
  private int before = '\n';

  /** Reads from {@code in}, which the caller closes. */
  public AuditFile(InputStream in) {
    this.in = in;
  }

  /**
   * Gives every record to {@code reader}, in order, until it says no. What is no record in a line
   * is given to it, too.
   *
   * @throws UnfinishedRecordException if the file ends within a record: all before it were read
   * @throws MalformedRecordException if something is longer than any record, or the file cannot be
   *     decompressed
   */
  public void read(Predicate<byte[]> reader) throws IOException {
    try {
      InputStream text = SavedText.open(in);
      byte[] part = new byte[BUFFER_BYTES];
      for (int read = text.read(part); read >= 0; read = text.read(part)) {
        for (int i = 0; i < read; i++) {
          if (!take(part[i], reader)) {
            return;
          }
        }
      }
    } catch (EOFException e) {
      throw new UnfinishedRecordException("the compressed file was truncated", e);
    } catch (ZipException e) {
      throw new MalformedRecordException("the compressed file is damaged: " + e.getMessage(), e);
    }
    if (depth > 0) {
      throw new UnfinishedRecordException("the last record was truncated", null);
    }
    var unused = give(reader);
  }

  private boolean take(byte next, Predicate<byte[]> reader) {
    // Only a new record begins a line with a bracket. So the one before was cut off.
    boolean over = (depth > 0 && before == '\n' && next == '{') || (quoted && next == '\n');
    before = next;
    if (over && !give(reader)) {
      return false;
    }
    if (depth == 0 && isBetweenRecords(next)) {
      return next != '\n' || give(reader);
    }
    if (size == MAX_RECORD_BYTES) {
      throw new MalformedRecordException("a record is longer than 1 MiB", null);
    }
    if (size == record.length) {
      record = Arrays.copyOf(record, 2 * size);
    }
    record[size++] = next;
    if (quoted) {
      quoted = escaped || next != '"';
      escaped = !escaped && next == '\\';
    } else if (next == '"') {
      quoted = depth > 0;
    } else if (next == '{') {
      depth++;
    } else if (next == '}' && depth > 0) {
      depth--;
      return depth > 0 || give(reader);
    }
    return true;
  }

  /** An array of records is the same as one record after the other. */
  private boolean isBetweenRecords(byte next) {
    return (next >= 0 && next <= ' ') || (size == 0 && "[,]".indexOf(next) >= 0);
  }

  private boolean give(Predicate<byte[]> reader) {
    depth = 0;
    quoted = false;
    escaped = false;
    if (size == 0) {
      return true;
    }
    byte[] whole = Arrays.copyOf(record, size);
    size = 0;
    return reader.test(whole);
  }
}
