// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.v1.ClusterServiceGrpc;
import java.util.List;

/** Commands about the cluster. */
public final class ClusterCommands {
  private ClusterCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        StatusCommand.command(),
        CliCommand.group(
            "upgrade", "Lets the cluster use what a new build can do.", UpgradeCommands::all),
        CliCommand.group(
            "member", "Says which nodes belong to the cluster.", ClusterCommands::ofMembers),
        CliCommand.calling(
                "transfer-leader",
                ClusterServiceGrpc.getTransferLeadershipMethod(),
                "Has another member lead. Requests go on meanwhile.")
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
                "Lets a cluster open again that was sealed by command.")
            .field("--reason", CommonHelp.WHY),
        CliCommand.calling(
                "accept-loss",
                ClusterServiceGrpc.getAcceptLossMethod(),
                "Lets a restored cluster serve keys in spite of what it has lost.")
            .field("--reason", CommonHelp.WHY),
        CliCommand.calling(
                "rotate-root-keys",
                ClusterServiceGrpc.getRotateRootKeysMethod(),
                "Has each node draw a new root key for the providers in its files.")
            .field("--reason", CommonHelp.WHY),
        UnsealCommand.command(),
        CliCommand.calling(
            "seal-status",
            ClusterServiceGrpc.getGetSealStatusMethod(),
            "Says whether the node that answers is sealed, and which shares it has."));
  }

  private static List<CliCommand> ofMembers() {
    return List.of(
        CliCommand.calling(
                "add",
                ClusterServiceGrpc.getAddMemberMethod(),
                "Lets a node come into the cluster. It comes when it is started.")
            .about("NODE", name -> name, "The name of the new node.")
            .sets("--listener", "listener", "true", "It never votes, but answers requests.")
            .field("--replaces", "The member that leaves when the new node has its place.")
            .field("--reason", CommonHelp.WHY),
        CliCommand.calling(
                "remove",
                ClusterServiceGrpc.getRemoveMemberMethod(),
                "Has a member leave for good. Its data directory cannot be used again.")
            .about("NODE", name -> name, "The name of the member.")
            .field("--reason", CommonHelp.WHY)
            .asking("%s leaves the cluster for good."));
  }
}
