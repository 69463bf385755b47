// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.SignedNote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointFileSinkTest {
  @TempDir Path directory;

  @Test
  void givenNoteThatWasCutAtAnyByte_whenTheNextIsWritten_thenTheFileHasWholeNotesOnly()
      throws IOException {
    CheckpointFileSink file = new CheckpointFileSink(directory.resolve("checkpoints"), 1 << 20);
    byte[] both = (note(1) + note(2)).getBytes(UTF_8);
    for (int cut = note(1).getBytes(UTF_8).length; cut < both.length; cut++) {
      Files.write(file.path(), Arrays.copyOf(both, cut));

      file.write(note(3));

      assertThat(Files.readString(file.path())).as("cut at %d", cut).isEqualTo(note(1) + note(3));
    }
  }

  @Test
  void givenSameNoteAfterARestart_whenWritten_thenItStandsOnce() throws IOException {
    CheckpointFileSink file = new CheckpointFileSink(directory.resolve("checkpoints"), 1 << 20);

    file.write(note(1));
    file.write(note(1));

    assertThat(Files.readString(file.path())).isEqualTo(note(1));
  }

  @Test
  void givenFullFiles_whenMoreIsWritten_thenOneOlderFileStays() throws IOException {
    CheckpointFileSink file = new CheckpointFileSink(directory.resolve("checkpoints"), 1);

    for (int size = 1; size <= 3; size++) {
      file.write(note(size));
    }

    assertThat(Files.readString(file.path())).isEqualTo(note(3));
    assertThat(Files.readString(directory.resolve("checkpoints.old"))).isEqualTo(note(2));
  }

  private static String note(long size) {
    byte[] hash = new byte[32];
    String origin = Checkpoint.originOf("a");
    SignedNote.Line line = new SignedNote.Line(origin, 1, new byte[2]);
    String text = new Checkpoint(origin, size, hash, size, hash, hash, Instant.EPOCH).text();
    return new SignedNote(text, List.of(line, line)).toString();
  }
}
