// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Runs the vectors in the folder that the environment variable {@code QUORUMKEEP_VECTORS} names. If
 * it is not set, the few published ones below stand for them.
 */
class VectorsMainTest {
  private static final String FOLDER = "QUORUMKEEP_VECTORS";

  /** Project Wycheproof, aes_gcm_test: case 1, the same with a changed tag, and a long nonce. */
  private static final String AES_GCM =
      """
      {"algorithm": "AES-GCM", "testGroups": [{"type": "AeadTest", "tests": [
        {"tcId": 1, "key": "5b9604fe14eadba931b0ccf34843dab9", "iv": "028318abc1824029138141a2",
         "aad": "", "msg": "001d0c231287c1182784554ca3a21908",
         "ct": "26073cc1d851beff176384dc9896d5ff", "tag": "0a3ea7a5487cb5f7d70fb6c58d038554",
         "result": "valid"},
        {"tcId": 2, "key": "5b9604fe14eadba931b0ccf34843dab9", "iv": "028318abc1824029138141a2",
         "aad": "", "msg": "001d0c231287c1182784554ca3a21908",
         "ct": "26073cc1d851beff176384dc9896d5ff", "tag": "0b3ea7a5487cb5f7d70fb6c58d038554",
         "result": "invalid"},
        {"tcId": 3, "key": "5b9604fe14eadba931b0ccf34843dab9", "iv": "028318abc1824029138141a200",
         "aad": "", "msg": "", "ct": "", "tag": "0b3ea7a5487cb5f7d70fb6c58d038554",
         "result": "valid"}]}]}
      """;

  /** NIST, KW_AD_128: the first two cases. */
  private static final String KEY_WRAP =
      """
      [PLAINTEXT LENGTH = 128]

      COUNT = 0
      K = 1cbd2f79078b9500fae23696311953eb
      C = ecbd7a17c5da3cfdfe2225d2bf9ac7abce78c2b2aefa6eac
      P = 9c4e675277a3bdc3a071048b327a011e

      COUNT = 1
      K = 5d4899ee66beff1bda1fc717a1ad4c50
      C = bb7fd0bce778bd775e4e88d904d26a7134364c53a6c493a0
      FAIL
      """;

  /** RFC 7748, section 5.2, as the Python library cryptography writes it. */
  private static final String X25519 =
      """
      COUNT = 1
      INPUT_SCALAR = a546e36bf0527c9d3b16154b82465edd62144c0ac1fc5a18506a2244ba449ac4
      INPUT_U = e6db6867583030db3594c1a424b15f7c726624ec26b3353b10a903a6d0ab1c4c
      OUTPUT_U = c3da55379de9c6908e94ea4df28d084f32eccf03491c71f754b4075577a28552
      """;

  @TempDir private Path directory;

  private final StringWriter output = new StringWriter();

  @BeforeEach
  void writePublishedVectors() throws IOException {
    Files.createDirectory(directory.resolve("X25519"));
    Files.writeString(directory.resolve("aes_gcm_test.json"), AES_GCM);
    Files.writeString(directory.resolve("KW_AD_128.txt"), KEY_WRAP);
    Files.writeString(directory.resolve("X25519/rfc7748.txt"), X25519);
  }

  @Test
  @Tag("slow")
  void givenPublishedVectors_whenRun_thenNoneFails() {
    String named = System.getenv(FOLDER);

    int exitCode = run(named == null ? directory : Path.of(named));

    assertThat(output.toString()).contains(" 0 failed").doesNotContain("  failed: ");
    assertThat(exitCode).isZero();
  }

  @Test
  void givenFewVectors_whenRun_thenEachIsCounted() {
    run(directory);

    assertThat(output.toString())
        .contains("KW_AD_128.txt: 2 passed, 0 failed, 0 unsupported")
        .contains("aes_gcm_test.json: 2 passed, 0 failed, 1 unsupported (1 a nonce of 104 bits)")
        .contains("5 passed, 0 failed, 1 unsupported; 0 other files are no vectors");
  }

  @Test
  void givenVectorWithWrongAnswer_whenRun_thenItFails() throws IOException {
    Files.writeString(
        directory.resolve("aes_gcm_test.json"), AES_GCM.replace("\"invalid\"", "\"valid\""));

    int exitCode = run(directory);

    assertThat(output.toString()).contains("failed: tcId 2 was refused");
    assertThat(exitCode).isOne();
  }

  @Test
  void givenFileOfAnotherKind_whenRun_thenItIsNotPassedOver() throws IOException {
    Files.writeString(directory.resolve("rc4.txt"), "Key = 00\n");

    run(directory);

    assertThat(output.toString()).contains("rc4.txt: unsupported, no reader");
  }

  private int run(Path folder) {
    return new CommandLine(new VectorsMain(new PrintWriter(output, /* autoFlush= */ true)))
        .execute("--dir", folder.toString());
  }
}
