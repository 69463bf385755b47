// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.server;

import io.quorumkeep.client.cli.args.ListenAddress;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.kubernetes.KmsProvider;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** {@code quorumkeep kubernetes-kms}. */
public final class KubernetesKmsCommand {
  private static final String DEFAULT_SOCKET = "/run/quorumkeep-kms/kms.sock";
  private static final String USUAL_OPERATIONS = "127.0.0.1:7448";

  private KubernetesKmsCommand() {}

  public static CliCommand command() {
    return CliCommand.of(
            "kubernetes-kms",
            "Lets a Kubernetes API server encrypt its secrets with a key, until Ctrl-C.",
            "This KMS v2 provider runs on the API server's host. It needs the encrypt and"
                + " decrypt permissions on the key.")
        .about("KEY", ResourceNameExpander::key, "The key, such as kubernetes/production.")
        .flag("--socket", "FILE", "Where to listen. Default: " + DEFAULT_SOCKET + ".")
        .last(flag -> flag.defaultsTo(DEFAULT_SOCKET))
        .flag(
            "--operations",
            "HOST:PORT",
            "Serve /livez, /readyz and /metrics at this address, such as " + USUAL_OPERATIONS + ".")
        .does(KubernetesKmsCommand::serve);
  }

  private static ExitCode serve(CommandContext invocation) throws FileSystemException {
    KmsProvider.Options options =
        new KmsProvider.Options(
            invocation.subject(),
            Path.of(invocation.text("--socket").orElseThrow()),
            invocation
                .text("--operations")
                .map(text -> ListenAddress.parse("--operations", text, USUAL_OPERATIONS))
                .orElse(null));
    try (KmsProvider provider =
        KmsProvider.start(invocation.longRunningClient(), options, invocation::message)) {
      Runtime.getRuntime().addShutdownHook(new Thread(provider::close, "kms-end"));
      provider.watchUntilClosed();
      return ExitCode.OK;
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.INTERRUPTED;
    }
  }
}
