// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static io.quorumkeep.it.conformance.Lines.line;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.it.scenario.FastCrypto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the libraries outside the checkout, and runs the first program of each guide. */
class InstallIT {
  @Test
  void givenEnvelopeOfJava_whenEachLibraryIsInstalledBothWays_thenItsGuideOpensIt(
      @TempDir Path directory) throws IOException, InterruptedException {
    // The tests of the Go library create an RSA key.
    ClusterOptions options = ClusterOptions.oneNode().withJvmFlags(FastCrypto.FLAGS);
    try (LocalCluster cluster = LocalCluster.create(directory.resolve("cluster"), options).start();
        QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, Driver.PATIENCE)) {
      client.admin().createKey(CommonRequests.createKey(NumberedKeys.CARD));
      Files.write(
          directory.resolve("card.bin"),
          client
              .envelope("pay/card")
              .encrypt("written by Java".getBytes(UTF_8), "row 7".getBytes(UTF_8)));

      for (String language : List.of("python", "go")) {
        List<String> output = installAndRun(language, directory, cluster);

        assertThat(output)
            .filteredOn(line -> line.contains("written by Java"))
            .hasSizeGreaterThan(1);
        assertThat(output)
            .filteredOn(line -> line.contains(NumberedKeys.CARD + "/versions/1"))
            .hasSizeGreaterThan(1);
      }
    }
  }

  private static List<String> installAndRun(String language, Path directory, LocalCluster cluster)
      throws IOException, InterruptedException {
    Path output = directory.resolve(language + ".log");
    ProcessBuilder builder =
        new ProcessBuilder(
                Library.PROJECT.resolve("deploy/bin/" + language + "-client").toString(),
                "install-check")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    // A release passes the folder with its artifacts.
    Optional.ofNullable(System.getProperty("conformance.artifacts"))
        .ifPresent(builder.command()::add);
    builder.environment().keySet().removeIf(name -> name.startsWith("QUORUMKEEP_"));
    // The package managers need the real home directory.
    Driver.settings(cluster, cluster.addresses(), "50s")
        .forEach(builder.environment()::putIfAbsent);
    builder
        .environment()
        .put(
            "QUORUMKEEP_CONFIG", Files.writeString(directory.resolve("client.env"), "").toString());
    Process process = builder.start();
    try {
      boolean hasPassed = process.waitFor(15, TimeUnit.MINUTES) && process.exitValue() == 0;
      assertThat(hasPassed).as("%s", Files.readString(output)).isTrue();
      return Files.readAllLines(output);
    } finally {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
    }
  }
}
