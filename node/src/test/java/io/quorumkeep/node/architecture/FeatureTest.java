// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture;

import static io.quorumkeep.node.architecture.ProjectFiles.FILES;
import static io.quorumkeep.node.architecture.ProjectFiles.ROOT;
import static io.quorumkeep.node.architecture.ProjectFiles.lines;
import static io.quorumkeep.node.architecture.ProjectFiles.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.v1.FeatureLevelProto;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds the releases, the schema and the product's sources to the list in {@link Feature}. */
class FeatureTest {
  private static final String RELEASED = "node/src/test/resources/golden/released-features.txt";
  private static final Pattern SCHEMA_OPTION = Pattern.compile("_since\\)\\s*=\\s*(\\d+)");

  /** A comparison with 0 is allowed, because that means that no level is known yet. */
  private static final Pattern BARE_LEVEL =
      Pattern.compile(
          String.join(
              "|",
              "[lL]evel(\\(\\))?(\\.getAsInt\\(\\))? ([<>]=?|[=!]=) [1-9]",
              "\\b[1-9]\\d* [<>]=? [\\w.()]*[lL]evel\\b",
              "int \\w*(SINCE|FEATURE_LEVEL)\\w* =",
              " [<>]=? Feature\\.\\w+\\.level\\(\\)",
              "Feature\\.\\w+\\.level\\(\\) [<>]"));

  @Test
  void givenReleasedLevels_whenListed_thenNoFeatureWasAddedMovedOrRemoved() {
    List<String> released =
        lines(ROOT.resolve(RELEASED)).stream().filter(line -> !line.startsWith("#")).toList();
    int last =
        released.stream()
            .mapToInt(line -> Integer.parseInt(line.substring(0, line.indexOf(' '))))
            .max()
            .orElseThrow();

    assertThat(Stream.of(Feature.values()).filter(feature -> feature.isEnabledAt(last)))
        .map(feature -> feature.level() + " " + feature.name())
        .containsExactlyInAnyOrderElementsOf(released);
    assertThat(Feature.highestLevel())
        .as("features that are not in %s share one level", RELEASED)
        .isBetween(last, last + 1);
  }

  @Test
  void givenFeatures_whenListed_thenTheirLevelsAscendWithoutAGap() {
    assertThat(levels()).isSorted();
    assertThat(levels().stream().distinct())
        .containsExactlyElementsOf(
            IntStream.rangeClosed(Feature.FIRST_LEVEL + 1, Feature.highestLevel())
                .boxed()
                .toList());
  }

  @Test
  void givenFeature_whenAsked_thenItIsEnabledFromItsLevelOn() {
    assertThat(List.of(0, 11, 12, 13))
        .map(level -> Feature.LEASES.isEnabledAt(level))
        .containsExactly(false, false, true, true);
  }

  /** No cluster could reach a level that only the schema knows. */
  @Test
  void givenSchema_whenItNamesALevel_thenAFeatureHasThatLevel() {
    List<Integer> named =
        FILES.stream()
            .filter(file -> file.toString().endsWith(".proto"))
            .flatMap(file -> SCHEMA_OPTION.matcher(String.join("\n", lines(file))).results())
            .map(option -> Integer.valueOf(option.group(1)))
            .distinct()
            .toList();

    assertThat(named).isNotEmpty().isSubsetOf(levels());
  }

  @Test
  void givenPermission_whenTheSchemaNamesItsLevel_thenItsFeatureHasTheSame() {
    for (Permission permission : Permission.values()) {
      int since =
          io.quorumkeep.v1.Permission.valueOf("PERMISSION_" + permission.name())
              .getValueDescriptor()
              .getOptions()
              .getExtension(FeatureLevelProto.valueSince);

      assertThat(Permission.upTo(Math.max(Feature.FIRST_LEVEL, since))).contains(permission);
      assertThat(Permission.upTo(since - 1)).doesNotContain(permission);
    }
  }

  @Test
  void givenProductSources_whenRead_thenNoneHasABareLevel() {
    List<String> broken =
        FILES.stream()
            .filter(file -> name(file).matches("(node|client|proto)/(.*/)?src/main/.*\\.java"))
            .flatMap(file ->
                lines(file).stream()
                    .filter(FeatureTest::hasBareLevel)
                    .map(line -> name(file) + ": " + line.strip()))
            .toList();

    assertThat(broken).as("add a constant to Feature, and ask its isEnabledAt").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "state.featureLevel() >= 17",
        "featureLevel.getAsInt() < 17",
        "level == 17",
        "17 <= cluster.getFeatureLevel()",
        "static final int QUOTAS_SINCE = 17;",
        "now > Feature.LEASES.level()",
        "Feature.LEASES.level() <= now"
      })
  void givenBareLevel_whenRead_thenItIsFound(String line) {
    assertThat(hasBareLevel(line)).isTrue();
  }

  /** The pattern is slow, so it sees only the lines that can match. */
  private static boolean hasBareLevel(String line) {
    return (line.contains("evel") || line.contains("final int")) && BARE_LEVEL.matcher(line).find();
  }

  private static List<Integer> levels() {
    return Stream.of(Feature.values()).map(Feature::level).toList();
  }
}
