// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.Main;
import io.quorumkeep.node.runtime.config.ConfigException;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.server.doctor.Doctor;
import io.quorumkeep.node.server.observability.LogGuard;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Says what is wrong with a node. */
@Command(
    name = "doctor",
    mixinStandardHelpOptions = true,
    description = {
      "Examines a node on its own machine, whether it runs or not, and says how to repair what is"
          + " wrong: certificates, disk, memory, ports, names, other members and their clocks.",
      "Run it as the user of the node, with the same environment."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:nothing must be repaired", "1:something must be repaired"})
public final class DoctorCommand implements Callable<Integer> {
  private static final int SICK = 1;

  @Option(
      names = "--config",
      converter = FileOption.class,
      required = true,
      paramLabel = "FILE",
      description = "The configuration of the node.")
  private Path config = Path.of("node.yaml");

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    // Or libraries would write to the terminal whatever they like.
    LogGuard unused = LogGuard.install();
    PrintWriter out = spec.commandLine().getOut();
    try {
      boolean well =
          Doctor.examine(
              ConfigReader.read(config, System.getenv()),
              Main.version(),
              finding -> {
                out.println(finding.line());
                out.flush();
              });
      return well ? 0 : SICK;
    } catch (ConfigException e) {
      spec.commandLine().getErr().println(e.getMessage());
      return SICK;
    }
  }
}
