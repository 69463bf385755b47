// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.it.storm.StormCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Long runs with real processes and real faults. */
@Command(
    name = "chaos",
    mixinStandardHelpOptions = true,
    subcommands = {
      SoakTrial.class,
      BackupArchiveTrial.class,
      FailoverTrials.class,
      MembershipTrials.class,
      SiteLossTrials.class,
      LargeDatasetTrial.class,
      StormCommand.class
    },
    description = {
      "Runs a cluster on this machine, injects faults under client load, and checks that every"
          + " invariant holds. Nothing else should run on the machine meanwhile.",
      "Exits with 1 if an invariant was violated."
    })
public final class ChaosMain {
  private ChaosMain() {}

  public static void main(String[] arguments) {
    CommandLine command = new CommandLine(new ChaosMain());
    try {
      System.exit(command.setCaseInsensitiveEnumValuesAllowed(true).execute(arguments));
    } catch (AssertionError broken) {
      // Without this, callers that are still at work would keep the process alive forever.
      broken.printStackTrace(command.getErr());
      command.getErr().flush();
      System.exit(1);
    }
  }
}
