// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.it.script.Script.Answer;
import io.quorumkeep.it.script.Script.Regeneration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples of the manual are true. */
class ScriptTest {
  private static final Path SCRIPTS =
      Path.of(System.getProperty("basedir", "."), "../docs/by-example");

  static List<String> scripts() throws IOException {
    try (Stream<Path> files = Files.list(SCRIPTS)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("(" + System.getProperty("script", ".*") + ")\\.txt"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("scripts")
  @Tag("slow")
  void givenScript_whenPlayed_thenEveryAnswerIsAsWritten(String name, @TempDir Path home)
      throws IOException {
    Regeneration regeneration =
        Regeneration.valueOf(
            System.getProperty("script.regenerate", "none").toUpperCase(Locale.ROOT));
    assertThat(regeneration == Regeneration.NONE || System.getenv("CI") == null)
        .as("CI regenerates nothing")
        .isTrue();
    assertThat(Files.readString(SCRIPTS.resolve("README.md"))).contains("(" + name + ")");
    Path file = SCRIPTS.resolve(name);
    try (ScriptEnvironment environment = new ScriptEnvironment(home)) {
      List<String> played =
          new Script("docs/by-example/" + name, environment::run, regeneration)
              .play(Files.readAllLines(file));
      if (regeneration != Regeneration.NONE) {
        Files.write(file, played);
      }
    }
  }

  @Test
  void givenAnotherOutput_whenMissingOnesAreRegenerated_thenItFailsWithItsLine() {
    Script script = new Script("a.txt", line -> new Answer("", "ACTIVE"), Regeneration.MISSING);

    assertThat(script.play(List.of("key get", "----"))).endsWith("----", "ACTIVE");
    assertThatThrownBy(() -> script.play(List.of("key get", "----", "SUSPENDED")))
        .hasMessageContaining("a.txt:2");
  }

  @Test
  void givenRefusalThatNobodyExpected_whenAllIsRegenerated_thenItStillFails() {
    Script script = new Script("a.txt", line -> new Answer("SEALED", ""), Regeneration.ALL);

    assertThatThrownBy(() -> script.play(List.of("key get"))).hasMessageContaining("a.txt:1");
  }
}
