// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.Main;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.RecoveryFixture;
import io.quorumkeep.node.keys.seal.ShamirSeal;
import io.quorumkeep.node.keys.seal.UnsealKey;
import io.quorumkeep.node.server.setup.RootOfTrust;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class UnsealKeyCommandTest {
  private static final List<RecoveryFixture> PEOPLE =
      List.of(RecoveryFixture.ec("secp256r1"), RecoveryFixture.ec("secp384r1"));

  @TempDir Path directory;
  private final StringWriter output = new StringWriter();
  private final StringWriter errors = new StringWriter();

  @Test
  void givenCertificatesOfPeople_whenMade_thenOnlyTheyCanReadTheirSharesAndTheseFit()
      throws Exception {
    assertThat(make()).isZero();

    assertThat(output.toString()).doesNotContainPattern("[A-Z2-7]{6}-");
    ShamirSeal seal =
        new ShamirSeal(
            () -> UnsealKey.read(directory.resolve("unseal-key.pem")),
            RootOfTrust.tools(new SystemEntropy()));
    for (int i = 0; i < PEOPLE.size(); i++) {
      String text = Files.readString(directory.resolve("person-" + i + ".share"));
      byte[] sealed =
          Base64.getMimeDecoder()
              .decode(text.replace("-----BEGIN CMS-----", "").replace("-----END CMS-----", ""));
      seal.enter(PEOPLE.get(i).open(sealed).orElseThrow());
    }
    assertThat(seal.isComplete()).isTrue();
  }

  @Test
  void givenShareOfSomebody_whenMadeAgain_thenItIsNotOverwritten() throws Exception {
    assertThat(make()).isZero();
    String before = Files.readString(directory.resolve("person-0.share"));

    assertThat(make()).isEqualTo(1);

    assertThat(errors.toString())
        .contains("person-0.share already exists and will not be overwritten");
    assertThat(Files.readString(directory.resolve("person-0.share"))).isEqualTo(before);
  }

  @Test
  void givenFileInTheWay_whenMade_thenNothingIsLeftThatBlocksTheNextTry() throws Exception {
    Path other = Files.createFile(directory.resolve("person-1.share"));

    assertThat(make()).isEqualTo(1);
    Files.delete(other);

    assertThat(make()).isZero();
  }

  @Test
  void givenOutThatCannotBe_whenMade_thenRefusedInWords() {
    String missing = directory.resolve("missing/key.pem").toString();

    assertThat(run("unseal-key", "--out", missing)).isEqualTo(1);
    assertThat(run("unseal-key", "--out", "-")).isEqualTo(1);

    assertThat(errors.toString())
        .contains("cannot find " + missing, "--out must be a file")
        .doesNotContain("Exception");
    assertThat(output.toString()).isEmpty();
  }

  @Test
  void givenEnoughOldShares_whenRenewed_thenTheKeyStaysAndOldAndNewSharesDoNotMix()
      throws Exception {
    Path key = directory.resolve("old.pem");
    assertThat(run("unseal-key", "--shares", "3", "--threshold", "2", "--out", key.toString()))
        .isZero();
    List<String> old = printedShares();
    Path one = Files.writeString(directory.resolve("one"), old.get(0));
    Path two = Files.writeString(directory.resolve("two"), old.get(2) + "\n");
    String next = directory.resolve("next.pem").toString();
    List<String> renew =
        List.of("unseal-key", "--renew", key.toString(), "--threshold", "2", "--out", next);

    assertThat(run(renew, "--share", one.toString())).isEqualTo(1);
    assertThat(errors.toString()).contains("too few shares: pass 2");
    assertThat(run(renew, "--shares", "3", "--share", one.toString(), "--share", two.toString()))
        .isZero();

    assertThat(Files.readString(Path.of(next))).isEqualTo(Files.readString(key));
    List<String> fresh = printedShares();
    ShamirSeal seal =
        new ShamirSeal(() -> UnsealKey.read(key), RootOfTrust.tools(new SystemEntropy()));
    seal.enter(old.get(0).getBytes(StandardCharsets.US_ASCII));
    assertThatThrownBy(() -> seal.enter(fresh.get(1).getBytes(StandardCharsets.US_ASCII)))
        .hasMessageContaining("do not match");
    seal.enter(fresh.get(0).getBytes(StandardCharsets.US_ASCII));
    seal.enter(fresh.get(1).getBytes(StandardCharsets.US_ASCII));
    assertThat(seal.isComplete()).isTrue();
  }

  private List<String> printedShares() {
    List<String> shares =
        output
            .toString()
            .lines()
            .filter(line -> line.startsWith("share "))
            .map(line -> line.substring(line.indexOf(':') + 2))
            .toList();
    output.getBuffer().setLength(0);
    return shares;
  }

  private int run(List<String> command, String... more) {
    List<String> all = new ArrayList<>(command);
    all.addAll(List.of(more));
    return run(all.toArray(String[]::new));
  }

  private int run(String... arguments) {
    return new CommandLine(new Main())
        .setOut(new PrintWriter(output, true))
        .setErr(new PrintWriter(errors, true))
        .execute(arguments);
  }

  private int make() throws Exception {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "unseal-key",
                "--threshold",
                "2",
                "--out",
                directory.resolve("unseal-key.pem").toString()));
    for (int i = 0; i < PEOPLE.size(); i++) {
      Path certificate = PEOPLE.get(i).write(directory.resolve("person-" + i + ".pem"));
      arguments.addAll(List.of("--for", certificate.toString()));
    }
    return run(arguments);
  }
}
