// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.crypto;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.ReEncryptResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class ReEncryptCommandTest {
  private static final int LINES = 2_000;

  @TempDir Path directory;
  @TempDir Path home;

  private FakeCluster cluster;
  private CliRun cli;
  private Path old;
  private Path made;

  @BeforeEach
  void start() throws IOException {
    cluster = FakeCluster.start(directory, 1);
    cli = CliRun.of(cluster, home);
    old = home.resolve("old.jsonl");
    made = home.resolve("new.jsonl");
    Files.write(old, IntStream.range(0, LINES).mapToObj(i -> line(i, "old " + i)).toList());
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static String line(int id, String ciphertext) {
    return String.format(
        Locale.ROOT,
        "{\"id\":%d,\"ciphertext\":\"%s\",\"owner\":\"Zo\u00eb\"}",
        id,
        Base64.getEncoder().encodeToString(ciphertext.getBytes(UTF_8)));
  }

  /** Answers calls for the first lines, and refuses the others. */
  private void answer(int lines) {
    cluster.onAll(
        "Compute",
        request -> {
          ComputeRequest call = (ComputeRequest) request;
          String first = call.getItems(0).getReEncrypt().getCiphertext().toStringUtf8();
          if (Integer.parseInt(first.substring("old ".length())) >= lines) {
            throw FakeErrors.of(Code.PERMISSION_DENIED, "PERMISSION_DENIED", "no grant");
          }
          return Optional.of(compute(call));
        });
  }

  private static Message compute(ComputeRequest request) {
    ComputeResponse.Builder answer = ComputeResponse.newBuilder();
    for (ComputeItem item : request.getItemsList()) {
      String text = item.getReEncrypt().getCiphertext().toStringUtf8();
      ComputeResult.Builder result = ComputeResult.newBuilder();
      if (text.equals("old 7")) {
        result.setError(FakeErrors.status(Code.INVALID_ARGUMENT, "INPUT_REFUSED", "no"));
      } else {
        result.setReEncrypt(
            ReEncryptResponse.newBuilder()
                .setCiphertext(ByteString.copyFromUtf8(text.replace("old", "new"))));
      }
      answer.addResults(result);
    }
    return answer.build();
  }

  private int run() {
    return cli.run("crypto", "re-encrypt", "--in", old.toString(), "--out", made.toString());
  }

  private Path part() throws IOException {
    try (Stream<Path> files = Files.list(home)) {
      return files.filter(file -> file.toString().endsWith(".part")).findFirst().orElseThrow();
    }
  }

  @Test
  void givenInterruptionInTheMiddle_whenRunAgain_thenEachLineIsThereOnceAndInOrder()
      throws IOException {
    answer(LINES / 2);
    assertThat(run()).isEqualTo(ExitCode.DENIED.number());
    assertThat(made).doesNotExist();
    Files.writeString(part(), "{\"id\":", StandardOpenOption.APPEND); // as a crash leaves it

    answer(Integer.MAX_VALUE);
    int code = run();

    assertThat(code).isEqualTo(ExitCode.REMOTE.number());
    assertThat(cli.err()).contains("resuming after line").contains("1 could not be re-encrypted");
    List<String> lines = Files.readAllLines(made);
    assertThat(lines).hasSize(LINES);
    for (int i = 0; i < LINES; i++) {
      String expected = line(i, (i == 7 ? "old " : "new ") + i);
      assertThat(lines.get(i).replace(",\"error\":\"INPUT_REFUSED\"", "")).isEqualTo(expected);
    }
    assertThat(lines.get(7)).endsWith(",\"error\":\"INPUT_REFUSED\"}");
    assertThat(home).isDirectoryNotContaining("glob:**.part");
  }

  @Test
  void givenLinesThatCannotBeUsed_whenRun_thenEachIsNamedAndTheRestGoesOn() throws IOException {
    answer(Integer.MAX_VALUE);
    byte[] latin = "{\"name\":\"Zo\u00eb".getBytes(ISO_8859_1);
    Files.write(
        old,
        concat(
            "\uFEFF\r\n"
                + line(0, "old 0")
                + "\r\nnull\r\n   \r\nid;ciphertext\r\n{\"id\":1}\r\n"
                + "{\"id\":2,\"ciphertext\":\"n/a!\"}\r\n{\"id\":3,\"ciphertext\":null}\r\n",
            latin,
            "\r\n{\"ciphertext\":\"b2xk\\nIDk\",\"associatedData\":null}"));

    assertThat(run()).isEqualTo(ExitCode.REMOTE.number());

    assertThat(Files.readAllLines(made))
        .containsExactly(
            line(0, "new 0"),
            "{\"text\":\"id;ciphertext\",\"error\":\"NOT_JSON\"}",
            "{\"id\":1,\"error\":\"NO_CIPHERTEXT\"}",
            "{\"id\":2,\"ciphertext\":\"n/a!\",\"error\":\"NOT_BASE64\"}",
            "{\"id\":3,\"ciphertext\":null}",
            "{\"text\":\"{\\\"name\\\":\\\"Zo\u00eb\",\"error\":\"NOT_JSON\"}",
            "{\"ciphertext\":\"bmV3IDk=\",\"associatedData\":null}");
    assertThat(cli.err())
        .contains("line 5 is not a JSON object", "line 6 has no \"ciphertext\"", "4 could not be");
  }

  private static byte[] concat(String before, byte[] middle, String after) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(before.getBytes(UTF_8));
    bytes.writeBytes(middle);
    bytes.writeBytes(after.getBytes(UTF_8));
    return bytes.toByteArray();
  }

  @Test
  void givenBlankLines_whenInterrupted_thenItGoesOnAtTheRightLine() throws IOException {
    String text = Files.readString(old);
    Files.writeString(old, text.replace("\n", "\n\n"));
    answer(LINES / 2);
    assertThat(run()).isEqualTo(ExitCode.DENIED.number());

    answer(Integer.MAX_VALUE);
    run();

    List<String> lines = Files.readAllLines(made);
    assertThat(lines).hasSize(LINES);
    assertThat(lines.get(LINES - 1)).isEqualTo(line(LINES - 1, "new " + (LINES - 1)));
  }

  @Test
  void givenPipes_whenRun_thenOnlyTheLinesAreInThem() throws IOException {
    answer(Integer.MAX_VALUE);

    cli.reading(Files.readAllBytes(old)).run("crypto", "re-encrypt", "--in", "-", "--out", "-");

    assertThat(cli.out().lines()).hasSize(LINES).contains(line(9, "new 9"));
  }

  @Test
  void givenAnotherCommandAtWork_whenRun_thenItIsNotDisturbed() throws IOException {
    answer(Integer.MAX_VALUE);
    try (ResumableFile other = ResumableFile.open(made.toString(), old, "re-encrypt ")) {
      other.add("{}");

      assertThat(run()).isEqualTo(ExitCode.USAGE.number());
    }

    assertThat(cli.err()).contains("another command is writing");
  }
}
