// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputTargetTest {
  @TempDir Path home;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private OutputTarget at(Path file) {
    return at(file.toString());
  }

  private OutputTarget at(String name) {
    return OutputTarget.ofSecret(
        new Terminal(
            InputStream.nullInputStream(),
            new PrintStream(out, false, UTF_8),
            new PrintStream(err, false, UTF_8),
            false,
            false,
            Map.of(),
            home,
            true),
        name);
  }

  @Test
  void givenNewFile_whenWritten_thenItAppearsWholeAndForItsOwnerOnly() throws IOException {
    Path file = home.resolve("made");

    at(file)
        .take(stream -> {
          stream.write(1);
          assertThat(file).doesNotExist();
          return "a byte";
        });

    assertThat(file).hasBinaryContent(new byte[] {1});
    assertThat(Files.getPosixFilePermissions(file)).hasSize(2);
    assertThat(err.toString(UTF_8)).isEqualTo("wrote a byte to " + file + "\n");
    assertThat(home.toFile().list()).hasSize(1);
  }

  @Test
  void givenFailure_whenWritten_thenNothingIsLeftAndTheNextTryWorks() throws IOException {
    Path file = home.resolve("made");

    assertThatThrownBy(() ->
            at(file)
                .take(stream -> {
                  stream.write(1);
                  throw new IOException("the cluster is gone");
                }))
        .hasMessage("the cluster is gone");

    assertThat(home).isEmptyDirectory();
    at(file).take("", "text");
    assertThat(file).hasContent("text");
  }

  @Test
  void givenTwoCommandsForOneFile_whenBothWrite_thenTheFirstStays() {
    Path file = home.resolve("made");

    assertThatThrownBy(() ->
            at(file)
                .take(stream -> {
                  stream.write('2');
                  at(file).take("", "first");
                  return "";
                }))
        .hasMessageContaining("already exists");

    assertThat(file).hasContent("first");
    assertThat(home.toFile().list()).hasSize(1);
  }

  @Test
  @Tag("tools")
  void givenLinkOrDevice_whenWritten_thenWhatItLeadsToIsUsed() throws IOException {
    Path link = Files.createSymbolicLink(home.resolve("link"), Path.of("real"));

    at(link).take("", "text");

    assertThat(link).isSymbolicLink().hasContent("text");
    assertThatThrownBy(() -> at(link).take("", "text")).hasMessageContaining("already exists");
    assertThat(at("/dev/null").take("", "text")).isEqualTo(ExitCode.OK);
    assertThatThrownBy(() -> at("/dev/full").take("", "text"))
        .hasMessage("the file /dev/full cannot be written: No space left on device");
    assertThat(at("/dev/stdout").take("", "text")).isEqualTo(ExitCode.OK);
    assertThat(out.toString(UTF_8)).isEqualTo("text");
  }

  @Test
  void givenNoDirectory_whenWritten_thenItSaysSo() {
    Path file = home.resolve("none/made");

    assertThatThrownBy(() -> at(file).take("", "text"))
        .hasMessage("the file " + file + " cannot be written: No such file or directory");
  }
}
