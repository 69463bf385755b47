// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupDescriptionTest {
  private static final String HEAD = "0123456789abcdef".repeat(4);
  private static final String TEXT =
      """
      quorumkeep-backup 1
      cluster 6f1f6a3e-9f5e-4f0e-8d6b-0a3c1c5a7e11 example.org/test
      time 2026-12-24T08:00:00Z
      position 3 1070
      audit 4512 %s
      level 6
      epochs 2 13
      """
          .replace("%s", HEAD);

  private static final BackupDescription DESCRIPTION =
      new BackupDescription(
          "6f1f6a3e-9f5e-4f0e-8d6b-0a3c1c5a7e11",
          "example.org/test",
          Instant.parse("2026-12-24T08:00:00Z"),
          3,
          1070,
          4512,
          HEAD,
          6,
          List.of(2, 13));

  @Test
  void givenAnyMachine_whenWritten_thenTheTextIsTheSame() {
    assertThat(DESCRIPTION.text()).isEqualTo(TEXT);
  }

  @Test
  void givenDigitsOfAnotherScript_whenRead_thenItIsTheSameBackup() {
    String persian =
        TEXT.replace("position 3 1070", "position \u06f3 \u06f1\u06f0\u06f7\u06f0")
            .replace("audit 4512", "audit \u06f4\u06f5\u06f1\u06f2")
            .replace("level 6", "level \u06f6");

    BackupDescription read = BackupDescription.parse(persian);

    assertThat(read).isEqualTo(DESCRIPTION);
    assertThat(read.digest()).isEqualTo(DESCRIPTION.digest());
  }
}
