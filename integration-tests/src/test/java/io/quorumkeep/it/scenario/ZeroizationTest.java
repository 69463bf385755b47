// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
  /** The use of each secret. */
  private static List<String> uses = List.of();

  /** The use of each copy of a secret that was found. */
  private static List<String> copies = List.of();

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
      copies =
          new ProcessMemory(user.pid())
              .findFlipped(flipped).stream().map(copy -> uses.get(copy.secret())).toList();
    } finally {
      user.destroyForcibly().onExit().join();
    }
    assertThat(copies).contains(SecretUser.CONTROL);
  }

  @Test
  void givenDerivedKeys_whenClosed_thenNeitherTheyNorTheirRootsAreLeft() {
    assertNoCopies("derived");
  }

  @ParameterizedTest
  @ValueSource(strings = {"AES", "Ed25519", "P-256", "RSA"})
  void givenExportedKeys_whenTheirTextIsOverwritten_thenNoCopyIsLeft(String algorithm) {
    assertNoCopies(algorithm);
  }

  static Stream<String> schemes() {
    return SecretUser.schemesOfSecretKeys().map(Scheme::name);
  }

  @ParameterizedTest
  @MethodSource("schemes")
  void givenSecretKey_whenItsUseHasEnded_thenNeitherItNorItsScheduleIsLeft(String scheme) {
    assertThat(uses).contains(scheme);
    assertThat(copies).filteredOn(scheme::equals).isEmpty();
  }

  private static void assertNoCopies(String use) {
    assertThat(uses).filteredOn(use::equals).hasSize(2 * SecretUser.KEYS);
    assertThat(copies).filteredOn(use::equals).isEmpty();
  }
}
