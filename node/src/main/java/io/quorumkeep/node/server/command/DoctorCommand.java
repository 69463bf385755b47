// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.Main;
import io.quorumkeep.node.runtime.config.ConfigException;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.NodeConfig;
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
      "Diagnoses the local node, running or not, and suggests fixes: certificates, disk,"
          + " memory, ports, DNS, Kafka, witnesses, other members and their clocks.",
      "Run it as the node's user, with the same environment. To learn whether the cluster is fit"
          + " for real keys, run 'quorumkeep cluster check'."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:nothing needs repair", "1:something needs repair"})
public final class DoctorCommand implements Callable<Integer> {
  private static final int SICK = 1;

  @Option(
      names = "--config",
      converter = FileOption.class,
      required = true,
      paramLabel = "FILE",
      description = "The node's configuration file.")
  private Path config = Path.of("node.yaml");

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    // Or libraries would write to the terminal whatever they like.
    LogGuard unused = LogGuard.install();
    PrintWriter out = spec.commandLine().getOut();
    try {
      NodeConfig node = ConfigReader.read(config, System.getenv());
      boolean well =
          Doctor.examine(
              node,
              AuditTargets.of(node),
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
