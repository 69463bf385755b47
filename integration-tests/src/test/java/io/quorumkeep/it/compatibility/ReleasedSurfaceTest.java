// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReleasedSurfaceTest {
  private static final String HELP =
      "%s promised this to those who use it. Keep it beside what is new. Only if it was wrong and"
          + " nobody can rely on it, add the line to corrections.txt and say why";

  /** {@code deploy/bin/released add} asks for the lists of this build. */
  @BeforeAll
  static void addState(@TempDir Path directory) throws IOException {
    String commit = System.getProperty("quorumkeep.released", "");
    if (!commit.isEmpty()) {
      ReleasedState state = ReleasedState.of(commit);
      Files.copy(ReleasedState.CONFIGURATION, state.file("node.yaml"));
      Files.write(
          state.file(ConfigurationValues.LIST),
          ConfigurationValues.of(state.file("node.yaml"), directory));
      for (Surface surface : Surface.values()) {
        Files.write(state.file(surface.file()), surface.lines());
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Surface.class)
  void givenReleasedStates_whenComparedWithThisBuild_thenNothingIsBroken(Surface surface)
      throws IOException {
    Set<String> present = surface.lines();

    for (ReleasedState state : ReleasedState.all()) {
      assertThat(state.breaks(surface.file(), present)).as(HELP, state).isEmpty();
    }
  }
}
