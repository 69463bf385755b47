// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.Hashing;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.util.HexFormat;
import java.util.Locale;

/** Encodes and decodes the objects of a backup archive in memory. */
final class BinaryFormat {
  private BinaryFormat() {}

  @FunctionalInterface
  interface Encoder {
    void writeTo(DataOutputStream out) throws IOException;
  }

  @FunctionalInterface
  interface Decoder<T> {
    T readFrom(DataInputStream in) throws IOException;
  }

  static byte[] encode(Encoder encoder) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      encoder.writeTo(new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static <T> T decode(String subject, ByteString bytes, Decoder<T> decoder) {
    try {
      return decoder.readFrom(new DataInputStream(bytes.newInput()));
    } catch (IOException | DateTimeException | IllegalArgumentException e) {
      throw BackupException.malformed(subject + " is malformed, or in a newer format", e);
    }
  }

  static void expect(DataInputStream in, int magic) throws IOException {
    if (in.readInt() != magic) {
      throw new IOException("unknown magic number");
    }
  }

  static String sha256(byte[] content) {
    return HexFormat.of().formatHex(Hashing.sha256(content));
  }

  /** A number as a name that sorts like it. */
  static String padded(long number) {
    return String.format(Locale.ROOT, "%016d", number);
  }
}
