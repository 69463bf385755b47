// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.Member;
import java.util.List;
import java.util.stream.Collectors;

/** Commands for the end of an upgrade, when all nodes run the new build. */
final class UpgradeCommands {
  private UpgradeCommands() {}

  static List<CliCommand> all() {
    return List.of(
        CliCommand.of(
                "status",
                "Shows the feature level that each node supports, and whether to finalize the"
                    + " upgrade.")
            .filling(CommandContext.prototype(ClusterServiceGrpc.getGetClusterStatusMethod()))
            .does(UpgradeCommands::status),
        CliCommand.calling(
                "finalize",
                ClusterServiceGrpc.getRaiseFeatureLevelMethod(),
                "Enables the features that all nodes support. This cannot be undone.")
            .field("--level", "Default: the highest that every member supports.")
            .field("--reason", CommonHelp.WHY));
  }

  private static ExitCode status(CommandContext invocation) {
    GetClusterStatusResponse cluster =
        invocation.admin().getClusterStatus(GetClusterStatusRequest.getDefaultInstance());
    if (invocation.output().isJson()) {
      invocation.output().print(cluster);
      return ExitCode.OK;
    }
    TextTable table = new TextTable("NODE", "SUPPORTS LEVEL");
    for (Member member : cluster.getMembersList()) {
      int level = member.getSupportedFeatureLevel();
      table.row(member.getNode(), level == 0 ? "unknown" : Integer.toString(level));
    }
    invocation.output().print(table);
    invocation.message(
        "The cluster is at feature level " + cluster.getFeatureLevel() + ". " + advice(cluster));
    return ExitCode.OK;
  }

  private static String advice(GetClusterStatusResponse cluster) {
    int highest =
        cluster.getMembersList().stream()
            .mapToInt(Member::getSupportedFeatureLevel)
            .max()
            .orElse(0);
    String behind =
        cluster.getMembersList().stream()
            .filter(member -> member.getSupportedFeatureLevel() < highest)
            .map(Member::getNode)
            .collect(Collectors.joining(", "));
    if (highest <= cluster.getFeatureLevel()) {
      return "No node supports a higher one, so there is nothing to do.";
    }
    return behind.isEmpty()
        ? "All nodes support " + highest + ": 'quorumkeep cluster upgrade finalize' raises it."
        : "Level " + highest + " requires the new build on " + behind + ".";
  }
}
