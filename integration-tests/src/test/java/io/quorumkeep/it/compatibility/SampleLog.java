// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.Table;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Log entries, each with the digest of the state that it led to. A restore writes its rows outside
 * the log, so the sample has the whole state at that point.
 *
 * <p>The file is compressed text. A line is either {@code entry BYTES DIGEST}, or {@code state}
 * followed by {@code TABLE:KEY:VALUE} for each row. Bytes are in hexadecimal.
 */
final class SampleLog {
  static final String FILE = "log.gz";

  private static final HexFormat HEX = HexFormat.of();

  private final List<String> lines = new ArrayList<>();

  static SampleLog read(Path file) throws IOException {
    SampleLog log = new SampleLog();
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      log.lines.addAll(new String(in.readAllBytes(), UTF_8).lines().toList());
    }
    return log;
  }

  void write(Path file) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(String.join("\n", lines).getBytes(UTF_8));
    }
  }

  void addEntry(ByteString entry, String digest) {
    lines.add("entry " + HEX.formatHex(entry.toByteArray()) + " " + digest);
  }

  void addState(List<SampleReplica.Row> rows) {
    lines.add(
        rows.stream()
            .map(row ->
                row.table().number()
                    + ":"
                    + HEX.formatHex(row.key())
                    + ":"
                    + HEX.formatHex(row.value()))
            .collect(Collectors.joining(" ", "state ", "")));
  }

  /** Asserts that each entry leads to the recorded state, and that all events can be read. */
  void assertIsReplayed() {
    SampleReplica replica = new SampleReplica(List.of());
    for (int i = 0; i < lines.size(); i++) {
      String[] words = lines.get(i).split(" ", -1);
      if (words[0].equals("state")) {
        replica = new SampleReplica(Stream.of(words).skip(1).map(SampleLog::row).toList());
      } else {
        assertThat(replica.apply(ByteString.copyFrom(HEX.parseHex(words[1])))).isNotEmpty();
        assertThat(replica.digest())
            .as("the state after line " + (i + 1) + " of " + FILE)
            .isEqualTo(words[2]);
      }
    }
    assertThat(replica.rows())
        .filteredOn(row -> row.table() == Table.EVENTS)
        .isNotEmpty()
        .allSatisfy(row ->
            assertThat(StorageCodec.EVENT.encode(StorageCodec.EVENT.decode(row.value())))
                .isEqualTo(row.value()));
  }

  private static SampleReplica.Row row(String text) {
    String[] parts = text.split(":", -1);
    int number = Integer.parseInt(parts[0]);
    Table table =
        Stream.of(Table.values()).filter(each -> each.number() == number).findFirst().orElseThrow();
    return new SampleReplica.Row(table, HEX.parseHex(parts[1]), HEX.parseHex(parts[2]));
  }
}
