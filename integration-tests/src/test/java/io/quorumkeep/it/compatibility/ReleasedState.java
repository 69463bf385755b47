// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What is kept of a released state: a folder with the name of its commit. */
public record ReleasedState(Path folder) {
  static final Path ALL = Path.of("src/test/resources/released");

  /** Has every key of the present build. The next state gets a copy. */
  static final Path CONFIGURATION = ALL.resolve("node.yaml");

  private static final Path CORRECTIONS = ALL.resolve("corrections.txt");
  private static final Path PAGE = Path.of("../docs/operations/upgrades.md");
  private static final Pattern RELEASE =
      Pattern.compile("(?m)^\\| [\\d.]+ \\| \\d+ \\| (\\p{XDigit}+) \\|$");

  static ReleasedState of(String commit) {
    return new ReleasedState(ALL.resolve(commit));
  }

  static List<ReleasedState> all() {
    try (Stream<Path> folders = Files.list(ALL)) {
      return folders.filter(Files::isDirectory).sorted().map(ReleasedState::new).toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list the released states", e);
    }
  }

  /** Returns the releases in the table of the upgrade guide, the oldest first. */
  static List<ReleasedState> documented() throws IOException {
    return RELEASE.matcher(Files.readString(PAGE)).results().map(row -> of(row.group(1))).toList();
  }

  /** Returns the last release. */
  public static ReleasedState newest() throws IOException {
    List<ReleasedState> releases = documented();
    return releases.get(releases.size() - 1);
  }

  Path file(String name) {
    return folder.resolve(name);
  }

  /** What a list of this state promised and {@code present} breaks, but for what was wrong. */
  Set<String> breaks(String list, Set<String> present) throws IOException {
    Set<String> breaks = Surface.breaks(new TreeSet<>(Files.readAllLines(file(list))), present);
    Files.readAllLines(CORRECTIONS).forEach(breaks::remove);
    return breaks;
  }

  /** Unpacks what the build of this state wrote. */
  Path unpackSamples(Path directory) throws IOException, InterruptedException {
    Process tar =
        new ProcessBuilder(
                "tar", "-xf", file("samples.tar.gz").toString(), "-C", directory.toString())
            .inheritIO()
            .start();
    if (tar.waitFor() != 0) {
      throw new IOException("cannot unpack the samples of " + this);
    }
    return directory;
  }

  @Override
  public String toString() {
    return Objects.requireNonNull(folder.getFileName()).toString();
  }
}
