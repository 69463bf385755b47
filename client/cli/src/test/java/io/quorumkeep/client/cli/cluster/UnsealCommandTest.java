// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.SealStatus;
import io.quorumkeep.v1.UnsealRequest;
import io.quorumkeep.v1.UnsealResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnsealCommandTest {
  private static final String SHARE = "AEXAMP-LEOFAS-HAREXX";

  @TempDir Path directory;
  @TempDir Path home;
  private FakeCluster cluster;
  private CliRun cli;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    cli = CliRun.of(cluster, home);
    cluster
        .node(0)
        .answer(
            "Unseal",
            UnsealResponse.newBuilder()
                .setStatus(
                    SealStatus.newBuilder().setSealed(true).setThreshold(3).addEnteredShares(2))
                .build());
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void givenShareThatIsTyped_whenUnsealed_thenItIsSentAndNotPrinted() {
    assertThat(cli.atTerminal(SHARE + "\n").run("cluster", "unseal")).isZero();

    assertThat(cluster.requests(UnsealRequest.class))
        .singleElement()
        .satisfies(request -> assertThat(request.getShare().toStringUtf8()).isEqualTo(SHARE));
    assertThat(cli.err()).contains("Your share:");
    assertThat(cli.out() + cli.err()).contains("3").doesNotContain(SHARE);
  }

  @Test
  void givenShareAsItWasPrinted_whenSentOnAPipe_thenOnlyTheShareIsSent() {
    byte[] text = ("\uFEFF\r\nshare 2 of 5: " + SHARE + " \r\n").getBytes(UTF_8);

    assertThat(cli.reading(text).run("cluster", "unseal")).isZero();

    assertThat(cluster.requests(UnsealRequest.class).get(0).getShare().toStringUtf8())
        .isEqualTo(SHARE);
  }

  @Test
  void givenNoShare_whenUnsealed_thenNothingIsSent() {
    assertThat(cli.run("cluster", "unseal")).isEqualTo(1);

    assertThat(cli.err()).contains("nothing was sent");
    assertThat(cluster.requests(UnsealRequest.class)).isEmpty();
  }
}
