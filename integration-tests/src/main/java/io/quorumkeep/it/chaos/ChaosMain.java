// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Long runs with real processes and real faults. */
@Command(
    name = "chaos",
    mixinStandardHelpOptions = true,
    subcommands = {
      SoakTrial.class,
      FailoverTrials.class,
      MembershipTrials.class,
      LargeDatasetTrial.class
    },
    description = {
      "Runs a cluster on this machine, does harm to its nodes while clients are at work, and checks"
          + " that every promise holds. Nothing else should run on the machine meanwhile.",
      "It ends with 1 if a promise was broken."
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
