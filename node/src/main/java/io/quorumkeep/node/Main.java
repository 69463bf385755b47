// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.node.server.command.CeremonyCommand;
import io.quorumkeep.node.server.command.DebugCommand;
import io.quorumkeep.node.server.command.DoctorCommand;
import io.quorumkeep.node.server.command.InitConfigCommand;
import io.quorumkeep.node.server.command.RecoverCommand;
import io.quorumkeep.node.server.command.RestoreCommand;
import io.quorumkeep.node.server.command.ServerCommand;
import io.quorumkeep.node.server.command.UnsealKeyCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The commands of the server's side. */
@Command(
    name = "quorumkeep",
    mixinStandardHelpOptions = true,
    description = "The Quorumkeep server commands.",
    versionProvider = Main.BuildVersion.class,
    subcommands = {
      ServerCommand.class,
      InitConfigCommand.class,
      CeremonyCommand.class,
      UnsealKeyCommand.class,
      DoctorCommand.class,
      DebugCommand.class,
      RestoreCommand.class,
      RecoverCommand.class
    })
public final class Main implements Runnable {
  @Spec private CommandSpec spec;

  private Main(CommandSpec spec) {
    this.spec = spec;
  }

  /** For picocli, which sets the specification itself. */
  public Main() {
    this(CommandSpec.create());
  }

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new Main()).execute(arguments));
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "specify a command: server, init, ceremony, unseal-key, doctor, debug, restore or recover");
  }

  /** The version of this build. */
  public static String version() {
    @Nullable String version = Main.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  /** What {@code --version} prints. */
  static final class BuildVersion implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"quorumkeep " + version()};
    }
  }
}
