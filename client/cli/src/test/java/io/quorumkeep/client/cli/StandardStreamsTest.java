// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.GenerateDataKeyResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands in pipes, and on disks that are full. */
@Timeout(120)
@Tag("slow")
class StandardStreamsTest {
  private static final byte[] LONG = new byte[3_000_000];

  @TempDir Path directory;
  @TempDir Path home;

  private FakeCluster cluster;
  private CliRun cli;
  private Path file;

  @BeforeEach
  void start() throws IOException {
    cluster = FakeCluster.start(directory, 1);
    cli = CliRun.of(cluster, home);
    ByteString key = ByteString.copyFrom(new byte[32]);
    cluster.onAll(
        "GenerateDataKey",
        asked ->
            Optional.of(
                GenerateDataKeyResponse.newBuilder()
                    .setName("namespaces/pay/keys/card/versions/1")
                    .setPlaintext(key)
                    .setCiphertext(key)
                    .build()));
    cluster.onAll(
        "Decrypt", asked -> Optional.of(DecryptResponse.newBuilder().setPlaintext(key).build()));
    cluster.onAll(
        "Encrypt",
        asked ->
            Optional.of(
                EncryptResponse.newBuilder().setCiphertext(ByteString.copyFromUtf8("x")).build()));
    file = Files.write(home.resolve("long"), LONG);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void givenPipe_whenEncryptedAndDecrypted_thenOnlyTheContentIsInIt() throws IOException {
    assertThat(cli.reading(LONG).run("file", "encrypt", "pay/card", "-")).as(cli.err()).isZero();
    byte[] encrypted = cli.rawOut();
    assertThat(cli.reading(encrypted).run("file", "decrypt", "-", "--out", "-")).isZero();

    assertThat(cli.rawOut()).isEqualTo(LONG);
    assertThat(cli.err()).isEmpty();
    assertThat(home).isDirectoryNotContaining("glob:**/-*");
  }

  @Test
  void givenFileCutShort_whenDecryptedIntoAPipe_thenItFailsAndOnlyTrueContentCame() {
    cli.reading(LONG).run("file", "encrypt", "pay/card", "-");
    byte[] cut = Arrays.copyOf(cli.rawOut(), 2_000_000);

    assertThat(cli.reading(cut).run("file", "decrypt", "-")).isNotZero();

    assertThat(cli.err()).contains("truncated");
    // The first part may or may not have been written when the second one fails.
    assertThat(cli.rawOut())
        .hasSizeLessThanOrEqualTo(1 << 20)
        .isEqualTo(Arrays.copyOf(LONG, cli.rawOut().length));
  }

  @Test
  void givenTerminal_whenDecryptedToIt_thenRefused() throws IOException {
    cli.run("file", "encrypt", "pay/card", file.toString());

    assertThat(cli.atTerminal("").run("file", "decrypt", file + ".qk", "--out", "-")).isNotZero();

    assertThat(cli.err()).contains("refusing to write binary data to a terminal");
  }

  @Test
  void givenOneStandardInput_whenTwoFilesAreToComeFromIt_thenRefused() {
    assertThat(cli.run("crypto", "verify", "pay/card/1", "--in", "-", "--signature", "-"))
        .isNotZero();

    assertThat(cli.err()).contains("only once");
  }

  /** As a child of Node.js has it. */
  @Test
  void givenSocketAsStandardInput_whenEncrypted_thenItIsRead() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CompletableFuture<Void> sent =
          CompletableFuture.runAsync(() -> {
            try (Socket socket = server.accept()) {
              socket.getOutputStream().write("4111".getBytes(UTF_8));
            } catch (IOException e) {
              throw new IllegalStateException(e);
            }
          });

      String printed =
          cli.runInShell(
              "\"$@\" </dev/tcp/127.0.0.1/" + server.getLocalPort(),
              "crypto",
              "encrypt",
              "pay/card");

      assertThat(printed).endsWith("x0\n");
      assertThat(sent).isCompleted();
    }
    assertThat(cluster.requests(EncryptRequest.class).get(0).getPlaintext().toStringUtf8())
        .isEqualTo("4111");
  }

  @Test
  void givenReaderThatHasEnough_whenItCloses_thenNothingIsSaid() throws Exception {
    cli.run("file", "encrypt", "pay/card", file.toString());

    String printed =
        cli.runInShell("\"$@\" | head -c 1 >/dev/null", "file", "decrypt", "long.qk", "--out", "-");

    assertThat(printed).endsWith("0\n").doesNotContain("error");
  }

  @Test
  void givenFullDisk_whenAFileIsMade_thenItSaysSoAndLeavesNothing() throws Exception {
    String printed = cli.runInShell("ulimit -f 200; \"$@\"", "file", "encrypt", "pay/card", "long");

    assertThat(printed).contains("long.qk cannot be written: File too large").endsWith("\n1\n");
    assertThat(home.toFile().list()).containsExactly("long");
  }

  @Test
  void givenFullDisk_whenWrittenToByStandardOutput_thenItFails() throws Exception {
    Files.write(home.resolve("short"), new byte[9]);
    for (String where : new String[] {"\"$@\" >/dev/full", "\"$@\" --out /dev/full"}) {
      assertThat(cli.runInShell(where, "crypto", "encrypt", "pay/card", "--in", "short"))
          .contains("cannot be written")
          .endsWith("\n1\n");
    }
  }
}
