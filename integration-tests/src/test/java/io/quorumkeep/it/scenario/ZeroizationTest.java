// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.it.scenario.ProcessMemory.Copy;
import io.quorumkeep.node.crypto.algorithm.Scheme;
import io.quorumkeep.testing.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What using, deriving and exporting keys leave in the memory of a {@link SecretUser}. */
@Tag("tools")
class ZeroizationTest {
  /**
   * Outside the heap, for each use. The JVM sometimes saves a register with part of a key on a
   * thread's stack, which Java code cannot overwrite.
   */
  private static final int LEFT_AT_MOST = 6;

  /** The use of each secret. */
  private static List<String> uses = List.of();

  private static List<Copy> copies = List.of();

  /** The region with all Java objects, because no GC has moved any. */
  private static String heap = "";

  @BeforeAll
  static void searchOnce() throws IOException {
    Process user =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                // No GC runs in a young generation of this size, so a forgotten copy is never
                // overwritten.
                "-XX:+UseSerialGC",
                "-Xmn192m",
                "-Xms208m",
                "-Xmx208m",
                "-XX:TieredStopAtLevel=1",
                "-Xlog:disable",
                "-cp",
                System.getProperty("java.class.path"),
                SecretUser.class.getName(),
                Long.toString(Seeds.first()))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    CompletableFuture.delayedExecutor(2, TimeUnit.MINUTES).execute(user::destroyForcibly);
    try (BufferedReader output = user.inputReader(UTF_8)) {
      List<String[]> lines = output.lines().map(line -> line.split(" ", 2)).toList();
      uses = lines.stream().map(line -> line[0]).toList();
      assertThat(uses).endsWith(SecretUser.CONTROL);
      List<byte[]> flipped = lines.stream().map(line -> HexFormat.of().parseHex(line[1])).toList();
      copies = new ProcessMemory(user.pid()).findFlipped(flipped);
    } finally {
      user.destroyForcibly().onExit().join();
    }
    assertThat(copiesOf(SecretUser.CONTROL)).isNotEmpty();
    heap = copiesOf(SecretUser.CONTROL).get(0).region();
  }

  @Test
  void givenDerivedKeys_whenClosed_thenNeitherTheyNorTheirRootsAreLeft() {
    assertNoCopies("derived", 2 * SecretUser.KEYS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"AES", "Ed25519", "P-256", "RSA"})
  void givenExportedKeys_whenTheirTextIsOverwritten_thenNoCopyIsLeft(String algorithm) {
    assertNoCopies(algorithm, 2 * SecretUser.KEYS);
  }

  static Stream<String> schemes() {
    return SecretUser.schemesOfSecretKeys().map(Scheme::name);
  }

  @ParameterizedTest
  @MethodSource("schemes")
  void givenSecretKey_whenItsUseHasEnded_thenNeitherItNorItsScheduleIsLeft(String scheme) {
    assertNoCopies(scheme, SecretUser.PATTERNS_OF_A_SCHEME);
  }

  private static void assertNoCopies(String use, int secrets) {
    assertThat(uses).filteredOn(use::equals).hasSize(secrets);
    assertThat(copiesOf(use))
        .noneMatch(copy -> copy.region().equals(heap))
        .hasSizeLessThanOrEqualTo(LEFT_AT_MOST);
  }

  private static List<Copy> copiesOf(String use) {
    return copies.stream().filter(copy -> uses.get(copy.secret()).equals(use)).toList();
  }
}
