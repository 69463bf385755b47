// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class LargeDatasetTrialTest {
  @Test
  void givenMoreThanTheDiskHolds_whenStarted_thenItSaysAtOnceHowMuchWouldFit() {
    StringWriter said = new StringWriter();
    CommandLine command = new CommandLine(new LargeDatasetTrial()).setErr(new PrintWriter(said));

    int exitCode = command.execute("--gib", "1000000");

    assertThat(exitCode).isEqualTo(2);
    assertThat(said.toString()).contains(" GiB free, which is enough for --gib ");
  }
}
