// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.AcceptGapRequest;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.RotateRootKeysRequest;
import io.quorumkeep.v1.RotateRootKeysResponse;
import java.util.List;

/** Commands about the cluster. */
public final class ClusterCommands {
  private ClusterCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        StatusCommand.command(),
        CheckCommand.command(),
        CliCommand.calling(
                "accept-gap",
                ClusterServiceGrpc.getAcceptGapMethod(),
                "Records that you accept a gap of 'cluster check' for some time.")
            .argument("GAP", "As the check names it, such as zones or wide-grants:batch.")
            .field("--reason", "Why the risk is acceptable.")
            .last(Flag::required)
            .field(
                "--for", "duration", "How long, up to 366d; 0s ends an acceptance. Default: 90d.")
            .last(flag -> flag.defaultsTo("90d"))
            .does(invocation ->
                invocation.call(
                    ClusterServiceGrpc.getAcceptGapMethod(),
                    invocation
                        .fillFlags(AcceptGapRequest.newBuilder())
                        .setGap(invocation.argument(0))
                        .build())),
        CliCommand.group("upgrade", "Enables the features of a new build.", UpgradeCommands::all),
        CliCommand.group("member", "Manages cluster membership.", ClusterCommands::ofMembers),
        CliCommand.calling(
                "transfer-leader",
                ClusterServiceGrpc.getTransferLeadershipMethod(),
                "Transfers leadership to another member without downtime.")
            .field("--to", "node", "The next leader. Default: any that is ready.")
            .field("--reason", CommonHelp.WHY),
        CliCommand.calling(
                "seal",
                ClusterServiceGrpc.getSealMethod(),
                "Seals the whole cluster: nodes overwrite their secrets, and no key can be used.")
            .field("--reason", CommonHelp.WHY),
        CliCommand.calling(
                "lift-seal",
                ClusterServiceGrpc.getLiftSealMethod(),
                "Allows a cluster that was sealed by command to unseal.")
            .field("--reason", CommonHelp.WHY),
        CliCommand.calling(
                "accept-loss",
                ClusterServiceGrpc.getAcceptLossMethod(),
                "Lets a restored cluster serve and create keys despite its data loss.")
            .sets(
                "--take-over",
                "take_over",
                "true",
                "Makes a clone the successor of its source, which must never run again.")
            .field(
                "--deleted-cluster",
                "The ID of a former cluster whose disks and backups are all deleted.")
            .field(
                "--release-name",
                "release_names",
                "NAMESPACE/NAME: a lost KMIP Name that other material may have from now on."
                    + " May be repeated.")
            .field("--reason", CommonHelp.WHY)
            .saying(ClusterCommands::accepted),
        CliCommand.calling(
                "rotate-root-keys",
                ClusterServiceGrpc.getRotateRootKeysMethod(),
                "Generates a new root key on each node, for its configured providers.")
            .field("--reason", CommonHelp.WHY)
            .does(ClusterCommands::rotateRootKeys),
        UnsealCommand.command(),
        CliCommand.calling(
            "seal-status",
            ClusterServiceGrpc.getGetSealStatusMethod(),
            "Shows whether the responding node is sealed and which shares it has."));
  }

  private static ExitCode rotateRootKeys(CommandContext invocation) {
    RotateRootKeysResponse response =
        invocation
            .admin()
            .rotateRootKeys(invocation.fillFlags(RotateRootKeysRequest.newBuilder()).build());
    invocation.print(response);
    if (response.getUnconfirmedNodesCount() == 0) {
      return ExitCode.OK;
    }
    invocation.message(
        "error: the former providers may still open "
            + String.join(", ", response.getUnconfirmedNodesList())
            + ". See the log there, and repeat the command");
    return ExitCode.UNAVAILABLE;
  }

  private static List<CliCommand> ofMembers() {
    return List.of(
        CliCommand.calling(
                "add",
                ClusterServiceGrpc.getAddMemberMethod(),
                "Allows a node to join the cluster. It joins when it starts.")
            .about("NODE", name -> name, "The name of the new node.")
            .sets(
                "--listener",
                "listener",
                "true",
                "Add it as a non-voting member that serves requests.")
            .field("--replaces", "The member to remove once the new node has joined.")
            .field("--reason", CommonHelp.WHY)
            .saying(ClusterCommands::invited),
        CliCommand.calling(
                "remove",
                ClusterServiceGrpc.getRemoveMemberMethod(),
                "Removes a member permanently. Its data directory cannot be reused.")
            .about("NODE", name -> name, "The name of the member.")
            .field("--reason", CommonHelp.WHY)
            .asking("%s will be removed from the cluster permanently.")
            .saying(ClusterCommands::leaving));
  }

  private static List<String> invited(CommandContext invocation) {
    String node = invocation.subject();
    String role = invocation.has("--listener") ? " as a listener" : "";
    String replaced = invocation.text("--replaces").orElse("");
    String then = replaced.isEmpty() ? "" : "; " + replaced + " leaves once it is replaced";
    return List.of(
        "invited " + node + role + then,
        "next: start " + node + " with an empty data directory, unless it is already waiting",
        "it has joined when 'quorumkeep cluster status' lists it as ACTIVE");
  }

  private static List<String> leaving(CommandContext invocation) {
    return List.of(
        invocation.subject() + " is leaving the cluster, and shuts down when it has left",
        "next: wait until 'quorumkeep cluster status' no longer lists it, then destroy its data");
  }

  private static List<String> accepted(CommandContext invocation) {
    String next = "next: run 'quorumkeep cluster status' to see whether anything remains to do";
    return List.of(invocation.has("--take-over") ? "accepted the takeover" : "accepted", next);
  }
}
