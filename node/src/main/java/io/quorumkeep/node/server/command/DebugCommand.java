// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.Main;
import io.quorumkeep.node.runtime.config.ConfigException;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.server.doctor.DebugBundle;
import io.quorumkeep.node.server.observability.LogGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Helps others to find a fault. */
@Command(
    name = "debug",
    mixinStandardHelpOptions = true,
    description = "Collects diagnostics for troubleshooting.")
public final class DebugCommand implements Runnable {
  private static final int WRONG = 1;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "specify a command: bundle");
  }

  @Command(
      name = "bundle",
      mixinStandardHelpOptions = true,
      description = {
        "Writes a zip file with the doctor findings, effective configuration, metrics, health"
            + " and thread dump of the local node.",
        "It contains no keys, passphrases or passwords, but does contain host, file and member"
            + " names."
      })
  int bundle(
      @Option(
              names = "--config",
              converter = FileOption.class,
              required = true,
              paramLabel = "FILE",
              description = "The node's configuration file.")
          Path config,
      @Option(
              names = "--out",
              converter = FileOption.class,
              defaultValue = "quorumkeep-debug.zip",
              paramLabel = "FILE",
              description = "A new file, or - for standard output. Default: ${DEFAULT-VALUE}.")
          Path out) {
    LogGuard unused = LogGuard.install();
    try {
      NodeConfig node = ConfigReader.read(config, System.getenv());
      if (FileOption.isStandard(out)) {
        print(node);
        return 0;
      }
      DebugBundle.write(node, AuditTargets.of(node), Main.version(), out);
      spec.commandLine().getErr().println("written: " + out);
      return 0;
    } catch (IOException e) {
      return refused(FileOption.reason(e));
    } catch (ConfigException e) {
      return refused(String.valueOf(e.getMessage()));
    }
  }

  private static void print(NodeConfig node) throws IOException {
    Path directory = Files.createTempDirectory("quorumkeep-debug");
    Path bundle = directory.resolve("bundle.zip");
    try {
      DebugBundle.write(node, AuditTargets.of(node), Main.version(), bundle);
      Files.copy(bundle, System.out);
      System.out.flush();
    } finally {
      Files.deleteIfExists(bundle);
      Files.delete(directory);
    }
  }

  private int refused(String why) {
    spec.commandLine().getErr().println("error: " + why);
    return WRONG;
  }
}
