// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What was typed is what is sent, or nothing is. */
@Timeout(240)
class ArgumentsTest {
  @TempDir Path directory;
  @TempDir Path home;

  private FakeCluster cluster;
  private CliRun cli;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    cluster.onAll("Encrypt", asked -> Optional.of(EncryptResponse.getDefaultInstance()));
    cli = CliRun.of(cluster, home);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void givenUmlaut_whenSent_thenItIsUtf8AsItWasTyped() throws IOException {
    String composed = "M\u00fcller";
    String decomposed = "Mu\u0308ller";

    assertThat(encrypt(composed)).as(cli.err()).isZero();
    assertThat(encrypt(decomposed)).as(cli.err()).isZero();

    assertThat(cluster.requests(EncryptRequest.class))
        .extracting(request -> request.getAssociatedData().toString(StandardCharsets.UTF_8))
        .containsExactly(composed, decomposed);
  }

  @Test
  void givenWordThatWasMisread_whenRun_thenNothingIsSent() throws IOException {
    assertThat(encrypt("M\ufffd\ufffdller")).isEqualTo(1);
    assertThat(cli.err()).contains("M\ufffd\ufffdller").contains("LC_ALL=C.UTF-8");

    cli.inAnotherCharset();
    assertThat(encrypt("M\u00c3\u00bcller")).isEqualTo(1);
    assertThat(encrypt("Mueller")).as(cli.err()).isZero();

    assertThat(cluster.requests(EncryptRequest.class)).hasSize(1);
  }

  @Test
  void givenFileAsAssociatedData_whenSent_thenEachByteCounts() throws IOException {
    byte[] content = "M\u00fcller # & \"S\u00f6hne\"\n".getBytes(StandardCharsets.ISO_8859_1);
    Path file = Files.write(home.resolve("context"), content);

    assertThat(encrypt("@" + file)).as(cli.err()).isZero();

    assertThat(cluster.requests(EncryptRequest.class).get(0).getAssociatedData().toByteArray())
        .isEqualTo(content);
  }

  @Test
  @Tag("tools")
  void givenMachineWithoutLocale_whenStarted_thenItSaysWhatToSet() throws Exception {
    Process process =
        new ProcessBuilder(
                "env",
                "-i",
                "LC_ALL=C",
                "sh",
                "-c",
                "exec \"$0\" -cp \"$1\" \"$2\" key get \"$(printf 'M\\303\\274ller')\"",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                System.getProperty("java.class.path"),
                QuorumkeepCli.class.getName())
            .redirectErrorStream(true)
            .start();

    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(output).contains("ller\" was not read as UTF-8").contains("LC_ALL=C.UTF-8");
    assertThat(process.waitFor()).isEqualTo(1);
  }

  private int encrypt(String associatedData) throws IOException {
    Path plaintext = Files.writeString(home.resolve("plaintext"), "4111");
    return cli.run(
        "crypto",
        "encrypt",
        "pay/card",
        "--in",
        "" + plaintext,
        "--associated-data",
        associatedData);
  }
}
