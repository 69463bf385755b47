// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.server;

import io.quorumkeep.client.cli.args.ListenAddress;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.console.ConsoleServer;
import java.io.IOException;

/** {@code quorumkeep console}. */
public final class ConsoleCommand {
  private ConsoleCommand() {}

  public static CliCommand command() {
    return CliCommand.of(
            "console",
            "Serves the web console until Ctrl-C.",
            "Prints a loopback URL. Anyone with that URL acts with your identity and"
                + " permissions, but cannot get key material.")
        .flag("--port", "PORT", "The port on 127.0.0.1. Default: any free port.")
        .does(ConsoleCommand::serve);
  }

  private static ExitCode serve(CommandContext invocation) {
    int port = invocation.text("--port").map(ListenAddress::userPort).orElse(0);
    var admin = invocation.longRunningClient().admin();
    String principal = invocation.principal();
    try (ConsoleServer server =
        invocation.usesToken()
            ? ConsoleServer.start(admin, principal, port)
            : ConsoleServer.start(admin, principal, invocation.certificate(), port)) {
      invocation.message("Open this address to act as " + principal + ". Ctrl-C ends the session.");
      invocation.terminal().out().println(server.address());
      invocation.terminal().out().flush();
      server.awaitEnd();
      return ExitCode.OK;
    } catch (IOException e) {
      throw new UsageException(
          "cannot listen on port " + port + ": " + e.getMessage() + "; choose another --port", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
  }
}
