// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.state.machine.StateMachineFixture.LogEntry;
import io.quorumkeep.raft.LogPosition;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Keeps committed entries in a compressed file. */
final class LogFile {
  private LogFile() {}

  static void write(List<LogEntry> log, Path file) throws IOException {
    try (DataOutputStream out =
        new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
      out.writeInt(log.size());
      for (LogEntry entry : log) {
        out.writeLong(entry.position().term());
        out.writeLong(entry.position().index());
        out.writeInt(entry.bytes().size());
        entry.bytes().writeTo(out);
      }
    }
  }

  static List<LogEntry> read(Path file) throws IOException {
    List<LogEntry> log = new ArrayList<>();
    try (DataInputStream in =
        new DataInputStream(new GZIPInputStream(Files.newInputStream(file)))) {
      int count = in.readInt();
      for (int i = 0; i < count; i++) {
        LogPosition position = new LogPosition(in.readLong(), in.readLong());
        log.add(new LogEntry(position, ByteString.copyFrom(in.readNBytes(in.readInt()))));
      }
    }
    return log;
  }
}
