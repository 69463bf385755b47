// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture;

import static io.quorumkeep.node.architecture.ProjectFiles.FILES;
import static io.quorumkeep.node.architecture.ProjectFiles.ROOT;
import static io.quorumkeep.node.architecture.ProjectFiles.lines;
import static io.quorumkeep.node.architecture.ProjectFiles.name;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What holds of every file of the project, in all modules. */
class RepositoryTest {
  private static final int MAX_README_LINES = 120;
  private static final List<String> TEXT =
      List.of(
          ".java",
          ".proto",
          ".xml",
          ".md",
          ".yaml",
          ".yml",
          ".tpl",
          ".sh",
          ".json",
          ".properties",
          ".config",
          ".service",
          ".txt",
          "Makefile",
          "Dockerfile");

  @Test
  void givenJavaFiles_whenRead_thenTheyKeepTheRules() {
    List<String> broken = new ArrayList<>();
    for (Path file : FILES) {
      if (file.toString().endsWith(".java")) {
        broken.addAll(SourceRules.checkJava(name(file), lines(file)));
      }
    }

    assertThat(broken).isEmpty();
  }

  @Test
  void givenTextFiles_whenRead_thenTheyKeepTheRules() {
    List<String> broken = new ArrayList<>();
    for (Path file : FILES) {
      if (TEXT.stream().anyMatch(file.toString()::endsWith)) {
        broken.addAll(SourceRules.checkText(name(file), lines(file), ROOT.toString()));
      }
    }

    assertThat(broken).isEmpty();
  }

  @Test
  void givenMainPackages_whenRead_thenEachSaysWhatItIsFor() {
    Set<Path> packages = new TreeSet<>();
    for (Path file : FILES) {
      if (file.toString().endsWith(".java") && name(file).contains("src/main/java/")) {
        packages.add(file.getParent());
      }
    }
    List<String> broken = new ArrayList<>();
    for (Path directory : packages) {
      Path info = directory.resolve("package-info.java");
      if (Files.exists(info)) {
        broken.addAll(SourceRules.checkPackageInfo(name(info), lines(info)));
      } else {
        broken.add(name(directory) + " has no package-info.java");
      }
    }

    assertThat(packages).hasSizeGreaterThan(10);
    assertThat(broken).isEmpty();
  }

  @Test
  void givenReadme_whenRead_thenItIsShort() {
    Path readme = ROOT.resolve("README.md");

    if (Files.exists(readme)) {
      assertThat(lines(readme)).hasSizeLessThanOrEqualTo(MAX_README_LINES);
    }
  }

  /** Or the tests above would be silent because they look at nothing. */
  @Test
  void givenProject_whenSearched_thenEveryModuleIsSeen() {
    for (String module : List.of("proto", "raft", "node", "client")) {
      assertThat(FILES).as(module).anyMatch(file -> file.startsWith(ROOT.resolve(module)));
    }
    assertThat(FILES).anyMatch(file -> file.endsWith("RepositoryTest.java"));
    assertThat(FILES).noneMatch(file -> name(file).contains("target/"));
  }
}
