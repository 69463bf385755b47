// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import com.google.protobuf.Message;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.ForgetBackupArchiveRequest;
import io.quorumkeep.v1.OffsiteServiceGrpc;
import io.quorumkeep.v1.SetOffsitePolicyRequest;
import io.quorumkeep.v1.SetOffsitePolicyResponse;
import io.quorumkeep.v1.WaiveOffsitePolicyRequest;
import java.util.List;

/** Commands for the off-site policy. */
public final class OffsiteCommands {
  private OffsiteCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        CliCommand.calling(
                "require",
                OffsiteServiceGrpc.getSetOffsitePolicyMethod(),
                "Sets the copies that must confirm a key version before its first use.",
                "Weakening the policy requires an approved proposal.")
            .argument(
                "COPIES",
                "archives/NAME or listeners/NODE, separated by commas. One must confirm; append"
                    + " :2 to require two. 'none' removes the policy.")
            .guardedAs("set-offsite-policy")
            .field("--reason", CommonHelp.WHY)
            .does(OffsiteCommands::require),
        CliCommand.calling(
                "waive",
                OffsiteServiceGrpc.getWaiveOffsitePolicyMethod(),
                "Allows the use of versions that are not off-site, for a limited time.",
                "Requires an approved proposal, except to end a waiver.")
            .argument("SPAN", "How long, such as 4h; at most 7d. 0s ends the current waiver.")
            .guardedAs("waive-offsite-policy")
            .field("--reason", CommonHelp.WHY)
            .does(OffsiteCommands::waive),
        CliCommand.calling(
                "forget",
                OffsiteServiceGrpc.getForgetBackupArchiveMethod(),
                "Unregisters a backup archive that no longer exists.",
                "Requires an approved proposal if the off-site policy names it.")
            .about(
                "ARCHIVE", name -> name.replaceFirst("^archives/", ""), "main, or archives/main.")
            .guardedAs("forget-backup-archive")
            .field("--reason", CommonHelp.WHY)
            .asking("Erasures will complete even if %s can still open the erased material.")
            .does(OffsiteCommands::forget));
  }

  private static ExitCode require(CommandContext invocation) {
    SetOffsitePolicyRequest.Builder request =
        invocation.fillFlags(SetOffsitePolicyRequest.newBuilder());
    if (!invocation.argument(0).equals("none")) {
      String[] parts = invocation.argument(0).split(":", 2);
      if (parts.length == 2 && !parts[1].matches("[1-8]")) {
        throw new UsageException("the number of required copies must be 1 to 8");
      }
      request
          .addAllCopies(List.of(parts[0].split(",", -1)))
          .setRequiredCopies(parts.length == 2 ? Integer.parseInt(parts[1]) : 1);
    }
    SetOffsitePolicyResponse response = invocation.admin().setOffsitePolicy(request.build());
    return print(invocation, response, "removed the off-site policy");
  }

  private static ExitCode waive(CommandContext invocation) {
    WaiveOffsitePolicyRequest.Builder request =
        invocation.fillFlags(WaiveOffsitePolicyRequest.newBuilder());
    MessageFieldParser.set(request, "duration", List.of(invocation.argument(0)));
    return print(
        invocation, invocation.admin().waiveOffsitePolicy(request.build()), "ended the waiver");
  }

  private static ExitCode forget(CommandContext invocation) {
    ForgetBackupArchiveRequest request =
        invocation
            .fillFlags(ForgetBackupArchiveRequest.newBuilder())
            .setArchive(invocation.subject())
            .build();
    return print(
        invocation,
        invocation.admin().forgetBackupArchive(request),
        "unregistered archives/" + request.getArchive());
  }

  private static ExitCode print(CommandContext invocation, Message response, String ifEmpty) {
    if (response.getAllFields().isEmpty() && !invocation.output().isJson()) {
      invocation.message(ifEmpty);
    } else {
      invocation.print(response);
    }
    return ExitCode.OK;
  }
}
