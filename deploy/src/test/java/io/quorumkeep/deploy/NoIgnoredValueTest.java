// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Changes each value that the schema accepts, one at a time. {@code config} counts as one value,
 * because the chart passes it to the node, which refuses unknown keys.
 */
@Tag("slow")
class NoIgnoredValueTest {
  private static final String WARNING = "# WARNING: ";
  private static final String ALL_ENABLED = HelmChart.text("platform", Map.of());
  private static final String ALL_DISABLED = HelmChart.text("disabled", Map.of());

  /** For values that need a certain form, by the end of their path: the rest of {@code --set}. */
  private static final Map<String, String> SAMPLES =
      Map.ofEntries(
          Map.entry("digest", "=sha256:" + "0".repeat(64)),
          Map.entry("admin", "=spiffe://quorumkeep.local/other"),
          Map.entry("abandonCluster", "=0b9f6a52-7c1e-4d38-9a40-5e2f8c7d1b63"),
          Map.entry("recoveryCertificates", ".main=-----BEGIN CERTIFICATE-----"),
          Map.entry("target|from", "=s3://other"),
          Map.entry("duration|renewBefore|baseEvery", "=100h"),
          Map.entry("size", "=1Gi"),
          Map.entry("kubernetesKms.nodes", "[0]=keys.example.org:1"),
          Map.entry("config", ".site.name=other"),
          Map.entry("resources", ".limits.memory=1Gi"),
          Map.entry("clientIssuer|peerIssuer", ".name=other"));

  /** A value, and the {@code --set} flags that change it. */
  record Change(String path, JsonNode schema) {
    Map<String, Object> from(String values) throws IOException {
      String pointer = "/" + path.replace('.', '/');
      JsonNode given = read(Path.of("src/test/values", values + ".yaml")).at(pointer);
      return flags(
          given.isMissingNode()
              ? read(HelmChart.DIRECTORY.resolve("values.yaml")).at(pointer)
              : given);
    }

    private Map<String, Object> flags(JsonNode now) {
      if (now.isBoolean()) {
        return Map.of(path, !now.asBoolean());
      } else if (now.isInt()) {
        return Map.of(path, now.asInt() + 1);
      } else if (!sample(path).isEmpty()) {
        String[] parts = sample(path).split("=", 2);
        return Map.of(path + parts[0], parts[1]);
      }
      for (JsonNode choice : schema.path("enum")) {
        if (!choice.equals(now) && !choice.asText().isEmpty()) {
          return Map.of(path, choice.asText());
        }
      }
      return schema.has("items") ? other(path + "[0]", schema.get("items")) : other(path, schema);
    }

    private static Map<String, Object> other(String path, JsonNode schema) {
      Map<String, Object> fields = new TreeMap<>();
      schema.path("required").forEach(field -> fields.put(path + "." + field.asText(), "other"));
      boolean isObject = schema.path("type").asText().equals("object");
      return fields.isEmpty() ? Map.of(isObject ? path + ".other" : path, "other") : fields;
    }

    @Override
    public String toString() {
      return path;
    }
  }

  static Stream<Change> changes() throws IOException {
    JsonNode schema = read(HelmChart.DIRECTORY.resolve("values.schema.json"));
    return changes("", schema, schema);
  }

  private static Stream<Change> changes(String prefix, JsonNode root, JsonNode section) {
    return section.get("properties").properties().stream()
        .flatMap(each -> {
          String path = prefix + each.getKey();
          String reference = each.getValue().path("$ref").asText();
          JsonNode schema = reference.isEmpty() ? each.getValue() : root.at(reference.substring(1));
          return schema.has("properties") && sample(path).isEmpty()
              ? changes(path + ".", root, schema)
              : Stream.of(new Change(path, schema));
        });
  }

  @Test
  void givenUnchangedValues_whenRenderedAgain_thenTheOutputIsTheSameAndHasNoWarning() {
    assertThat(HelmChart.text("platform", Map.of())).isEqualTo(ALL_ENABLED).doesNotContain(WARNING);
    assertThat(HelmChart.text("disabled", Map.of()))
        .isEqualTo(ALL_DISABLED)
        .doesNotContain(WARNING);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void givenValue_whenChanged_thenItTakesEffectOrTheChartSaysWhyNot(Change change)
      throws IOException {
    boolean takesEffect =
        takesEffect(change, "disabled", ALL_DISABLED)
            || takesEffect(change, "platform", ALL_ENABLED);

    // route.kind cannot change alone. PlatformValuesTest covers it.
    assertThat(takesEffect).isEqualTo(!change.path().equals("route.kind"));
  }

  /** False if the chart refuses the value or warns of it. Fails if it ignores the value. */
  private static boolean takesEffect(Change change, String values, String before)
      throws IOException {
    String after;
    try {
      after = HelmChart.text(values, change.from(values));
    } catch (IllegalStateException refusal) {
      assertThat(refusal).as("a refusal by the chart").hasMessageContaining("execution error at");
      return false;
    }
    assertThat(after.equals(before)).as("%s is ignored with %s.yaml", change, values).isFalse();
    return !after.replaceAll(WARNING + ".*\n", "").equals(before);
  }

  private static String sample(String path) {
    return SAMPLES.entrySet().stream()
        .filter(each -> path.matches("(.*\\.)?(" + each.getKey() + ")"))
        .map(Map.Entry::getValue)
        .findAny()
        .orElse("");
  }

  private static JsonNode read(Path file) throws IOException {
    return new YAMLMapper().readTree(file.toFile());
  }
}
