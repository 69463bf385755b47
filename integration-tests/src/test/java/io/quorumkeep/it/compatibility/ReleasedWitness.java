// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.witness.FileCosigner;
import io.quorumkeep.client.witness.Witness;
import io.quorumkeep.client.witness.WitnessServer;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.dev.cluster.ClusterOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/** This build's witness, on the directory that a released one wrote. */
final class ReleasedWitness implements AutoCloseable {
  private final Path samples;
  private final Witness witness;
  private final WitnessServer server;

  ReleasedWitness(Path samples) throws IOException {
    Path memory = samples.resolve("witness");
    Path trust = samples.resolve("evidence/cluster.keys");
    this.samples = samples;
    this.witness =
        new Witness(
            new Witness.Dependencies(memory, FileCosigner.in(memory), null, trust, List.of()),
            System.out::println);
    this.server =
        new WitnessServer(
            witness, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null);
  }

  /** Makes it the witness of a cluster. */
  ClusterOptions in(ClusterOptions options) {
    return options.withEnvironment(
        "QUORUMKEEP_AUDIT_WITNESSES",
        "[{url: \"" + server.address() + "\", key: \"" + witness.key() + "\"}]");
  }

  /** It has its key, and serves the last checkpoint that the released witness served. */
  void assertRemembers() throws IOException {
    String last = Files.readString(samples.resolve("evidence/witnessed"));
    byte[] origin = last.lines().findFirst().orElseThrow().getBytes(StandardCharsets.UTF_8);
    String path = "/" + HexFormat.of().formatHex(Hashing.sha256(origin)) + "/checkpoint";

    try (InputStream served = server.address().resolve(path).toURL().openStream()) {
      assertThat(new String(served.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo(last);
    }
    assertThat(Files.readAllLines(samples.resolve("evidence/trusted.keys")))
        .contains(witness.key().toString());
  }

  @Override
  public void close() throws IOException {
    server.close();
    witness.close();
  }
}
