// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.it.chaos.ChaosInvariants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An application of a released build: its manifest, its role, and the envelopes that it stored. */
record ReleasedApplication(Path samples, LocalCluster cluster) {
  /** The manifest gives this client a custom role, and nothing else. */
  static final String CLIENT = "payments";

  private static final String KEY = "namespaces/pay/keys/card";

  /** Early releases had no manifests, roles or envelopes. */
  boolean exists() {
    return Files.exists(samples.resolve("manifest.yaml"));
  }

  /** The cluster matches the manifest, so {@code apply} would change nothing. */
  void assertMatches(String manifest) {
    List<String> words =
        new ArrayList<>(List.of("diff", "-f", samples.resolve(manifest).toString()));
    words.addAll(CommandRun.connection(cluster));
    words.add("--timeout=" + ChaosInvariants.TIMEOUT.toSeconds() + "s");
    InProcessCli run = InProcessCli.run(Map.of(), samples, words);
    assertThat(run.exitCode()).as("%s: %s", words, run.printed()).isZero();
  }

  /** Its role lets it open the envelopes on these nodes, and does not let it encrypt there. */
  void assertOpensEnvelopes(String addresses) throws IOException {
    byte[] text = Files.readAllBytes(samples.resolve("text"));
    byte[] none = new byte[0];
    try (QuorumkeepClient connection = cluster.client(CLIENT, addresses)) {
      QuorumkeepClient client = connection.withDeadline(ChaosInvariants.TIMEOUT);
      Envelope plain = client.envelope(KEY);
      Envelope bound = plain.withKeyContext("tenant=acme".getBytes(UTF_8));

      assertThat(plain.decrypt(read("envelope"), none)).isEqualTo(text);
      assertThat(bound.decrypt(read("envelope-with-context"), "row 7".getBytes(UTF_8)))
          .isEqualTo(text);
      assertThat(Envelope.keyVersion(read("envelope"))).isEqualTo(KEY + "/versions/1");
      assertThatExceptionOfType(QuorumkeepException.class)
          .isThrownBy(() -> client.encrypt(KEY, text, none))
          .extracting(QuorumkeepException::reason)
          .isEqualTo("PERMISSION_DENIED");
    }
  }

  private byte[] read(String file) throws IOException {
    return Files.readAllBytes(samples.resolve(file));
  }
}
