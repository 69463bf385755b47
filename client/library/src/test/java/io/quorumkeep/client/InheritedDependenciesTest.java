// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What a service gets when it names the client as a dependency, directly or through others. */
class InheritedDependenciesTest {
  /** Maven writes the whole class path at run time here, before the tests. */
  private static final Path CLASS_PATH =
      Path.of(System.getProperty("basedir", "."), "target", "runtime-classpath");

  private static final Pattern SEPARATOR = Pattern.compile(File.pathSeparator);
  private static final long SMALL_BYTES = 100_000;
  private static final long MOST_BYTES = 21_000_000;

  /**
   * Only gRPC, Protocol Buffers and what they need may weigh anything. A backend for logs must
   * never be here, however small: it is the application's choice.
   */
  @Test
  void givenTheClient_whenAServiceDependsOnIt_thenItGetsGrpcAndProtobufAndNothingElseOfWeight()
      throws IOException {
    Map<String, Long> bytes = new TreeMap<>();
    for (String entry : SEPARATOR.split(Files.readString(CLASS_PATH).strip(), -1)) {
      Path file = Path.of(entry);
      if (Files.isRegularFile(file)) { // Our own messages may still be a directory of classes.
        bytes.put(file.getFileName().toString().replaceFirst("-[0-9].*", ""), Files.size(file));
      }
    }
    bytes.remove("quorumkeep-api");
    bytes.remove("quorumkeep-proto");
    long total = bytes.values().stream().mapToLong(Long::longValue).sum();
    System.out.printf(Locale.ROOT, "The client brings %d bytes in %d jars.%n", total, bytes.size());

    assertThat(bytes.entrySet().stream().filter(jar -> jar.getValue() > SMALL_BYTES))
        .extracting(Map.Entry::getKey)
        .containsExactlyInAnyOrder(
            "grpc-api",
            "grpc-core",
            "grpc-netty-shaded",
            "grpc-util",
            "gson",
            "guava",
            "proto-google-common-protos",
            "protobuf-java");
    assertThat(bytes.keySet())
        .contains("slf4j-api")
        .noneMatch(jar -> jar.matches("logback.*|log4j.*|slf4j-(?!api).*|jul-to.*"));
    assertThat(total).as("bytes of %s", bytes).isLessThan(MOST_BYTES);
  }
}
