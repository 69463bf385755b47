// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlertsTest {
  private static final Path RULES = HelmChart.DIRECTORY.resolve("files/alerts.yaml");
  private static final List<Path> TESTS =
      Stream.of("alerts-test.yaml", "slow-alerts-test.yaml")
          .map(name -> Path.of("src/test/alerts", name).toAbsolutePath())
          .toList();
  private static final Path DOCS = Path.of("../docs");
  private static final Pattern METRIC =
      Pattern.compile("\\b(quorumkeep|jvm|process|system)_[a-z0-9_]+");

  @Test
  @Tag("tools")
  void givenAlerts_whenTriedOnSamples_thenTheyFireOnlyWhenTheyShould() throws Exception {
    Process promtool =
        new ProcessBuilder(
                "bash",
                "-c",
                "source bin/common.sh && need_promtool && \"$promtool\" test rules \"$@\"",
                "promtool",
                TESTS.get(0).toString(),
                TESTS.get(1).toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(promtool.waitFor()).as(output).isZero();
  }

  @Test
  void givenAlerts_whenListed_thenEachHasATestAndARunbook() throws IOException {
    String tests = Files.readString(TESTS.get(0)) + Files.readString(TESTS.get(1));
    List<String> sections = Files.readAllLines(DOCS.resolve("operations/runbooks.md"));

    List<String> names = new ArrayList<>();
    for (JsonNode rule : yaml(RULES).at("/groups/0/rules")) {
      String name = rule.path("alert").asText();
      names.add(name);
      assertThat(tests).contains("  - name: " + name + "\n");
      assertThat(sections).contains("## " + name);
      assertThat(rule.at("/annotations/runbook_url").asText())
          .isEqualTo("docs/operations/runbooks.md#" + name.toLowerCase(Locale.ROOT));
      assertThat(rule.at("/labels/severity").asText()).isIn("critical", "warning", "info");
    }

    assertThat(names).hasSizeGreaterThan(15);
    assertThat(sections.stream().filter(line -> line.startsWith("## ")).map(l -> l.substring(3)))
        .containsExactlyElementsOf(names);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "files/alerts.yaml",
        "files/dashboard.json",
        "../../../docs/operations/runbooks.md"
      })
  void givenMetricNames_whenSearchedInTheHandbook_thenAllOfThemExist(String file)
      throws IOException {
    TreeSet<String> documented = new TreeSet<>();
    metrics(DOCS.resolve("reference/metrics.md")).forEach(documented::add);

    TreeSet<String> unknown = new TreeSet<>(metrics(HelmChart.DIRECTORY.resolve(file)));
    assertThat(unknown).isNotEmpty();
    unknown.removeIf(name ->
        documented.contains(name)
            || documented.contains(name.replaceAll("_(bucket|count|sum)$", "")));
    assertThat(unknown).isEmpty();
  }

  private static List<String> metrics(Path file) throws IOException {
    return METRIC.matcher(Files.readString(file)).results().map(MatchResult::group).toList();
  }

  private static JsonNode yaml(Path file) throws IOException {
    return new ObjectMapper(new YAMLFactory()).readTree(file.toFile());
  }
}
