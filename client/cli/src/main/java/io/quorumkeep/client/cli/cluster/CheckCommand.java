// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.command.EachMember;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.common.Feature;
import io.quorumkeep.v1.CheckClusterRequest;
import io.quorumkeep.v1.CheckClusterResponse;
import io.quorumkeep.v1.GapAcceptance;
import io.quorumkeep.v1.SafeguardResult;
import io.quorumkeep.v1.SafeguardState;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * {@code quorumkeep cluster check}: asks each member, and shows the worst result of each safeguard.
 */
final class CheckCommand {
  private static final List<SafeguardState> WORST_LAST =
      List.of(
          SafeguardState.SAFEGUARD_STATE_OK,
          SafeguardState.SAFEGUARD_STATE_UNKNOWN,
          SafeguardState.SAFEGUARD_STATE_ACCEPTED,
          SafeguardState.SAFEGUARD_STATE_GAP);

  private CheckCommand() {}

  static CliCommand command() {
    return CliCommand.of(
            "check",
            "Checks whether the cluster is fit to hold real keys.",
            "Names each gap, its consequence and its fix. Exits with 1 while a gap is open. See"
                + " docs/operations/production.md.")
        .does(CheckCommand::run);
  }

  private static ExitCode run(CommandContext invocation) {
    List<SafeguardResult> results = results(invocation);
    if (invocation.output().isJson()) {
      invocation.output().printAll(SafeguardResult.getDescriptor(), results.stream());
    } else {
      print(invocation, results);
    }
    long gaps = count(results, SafeguardState.SAFEGUARD_STATE_GAP);
    invocation.message(
        (gaps == 0 ? "no open gaps" : gaps + (gaps == 1 ? " open gap" : " open gaps"))
            + ", "
            + count(results, SafeguardState.SAFEGUARD_STATE_ACCEPTED)
            + " accepted, "
            + count(results, SafeguardState.SAFEGUARD_STATE_UNKNOWN)
            + " unknown"
            + (gaps == 0
                ? ""
                : "; close each, or run 'quorumkeep cluster accept-gap GAP --reason TEXT'"));
    return gaps == 0 ? ExitCode.OK : ExitCode.USAGE;
  }

  private static long count(List<SafeguardResult> results, SafeguardState state) {
    return results.stream().filter(result -> result.getState() == state).count();
  }

  private static List<SafeguardResult> results(CommandContext invocation) {
    EachMember<CheckClusterResponse> members;
    try {
      members =
          EachMember.ask(
              invocation,
              admin -> admin.checkCluster(CheckClusterRequest.getDefaultInstance()),
              CheckClusterResponse::getNode);
    } catch (QuorumkeepException e) {
      if (!e.reason().equals("FEATURE_NOT_ENABLED") && e.code() != ErrorCode.UNIMPLEMENTED) {
        throw e;
      }
      return List.of(
          SafeguardResult.newBuilder()
              .setId("upgrade")
              .setState(SafeguardState.SAFEGUARD_STATE_GAP)
              .setFinding("the cluster is below feature level " + Feature.PRODUCTION_CHECK.level())
              .setConsequence("Nothing else can be checked.")
              .setFix("Upgrade all nodes, then run `quorumkeep cluster upgrade finalize`.")
              .build());
    }
    List<SafeguardResult> results = merge(members.responses());
    members
        .untrusted()
        .forEach((node, why) ->
            results.add(
                SafeguardResult.newBuilder()
                    .setId("certificates:" + node)
                    .setState(SafeguardState.SAFEGUARD_STATE_GAP)
                    .setFinding(why)
                    .setConsequence("Clients cannot fail over to this member.")
                    .setFix(
                        "Install a server certificate for its client"
                            + " address, or correct that address.")
                    .build()));
    if (!members.silent().isEmpty()) {
      results.add(
          SafeguardResult.newBuilder()
              .setId("members")
              .setState(SafeguardState.SAFEGUARD_STATE_UNKNOWN)
              .setFinding(
                  "the settings of " + String.join(", ", members.silent()) + " were not checked")
              .setFix("Run the check where you can reach each member.")
              .build());
    }
    return results;
  }

  /** A result that differs between members names the one that it is from. */
  private static List<SafeguardResult> merge(Map<String, CheckClusterResponse> byNode) {
    Map<String, Map<String, SafeguardResult>> bySafeguard = new LinkedHashMap<>();
    byNode.forEach((node, response) -> {
      for (SafeguardResult result : response.getResultsList()) {
        boolean isShared =
            byNode.values().stream()
                .allMatch(other ->
                    other.getResultsList().stream()
                        .anyMatch(its ->
                            its.getId().equals(result.getId())
                                && its.getState() == result.getState()));
        bySafeguard
            .computeIfAbsent(result.getId().split(":", 2)[0], id -> new LinkedHashMap<>())
            .merge(
                result.getId(),
                isShared
                    ? result
                    : result.toBuilder().setFinding(node + ": " + result.getFinding()).build(),
                (one, other) ->
                    WORST_LAST.indexOf(other.getState()) > WORST_LAST.indexOf(one.getState())
                        ? other
                        : one);
      }
    });
    List<SafeguardResult> merged = new ArrayList<>();
    bySafeguard
        .values()
        .forEach(results ->
            results.values().stream()
                .filter(result ->
                    results.size() == 1 || result.getState() != SafeguardState.SAFEGUARD_STATE_OK)
                .forEach(merged::add));
    return merged;
  }

  private static void print(CommandContext invocation, List<SafeguardResult> results) {
    TextTable table = new TextTable("SAFEGUARD", "STATE", "FINDING");
    for (SafeguardResult result : results) {
      String state = result.getState().name().replace("SAFEGUARD_STATE_", "");
      table.row(
          result.getId(),
          state.equals("GAP") ? state : state.toLowerCase(Locale.ROOT),
          result.getFinding());
    }
    invocation.output().print(table);
    PrintStream out = invocation.terminal().out();
    for (SafeguardResult result : results) {
      String id = TextTable.printable(result.getId());
      if (result.getState() == SafeguardState.SAFEGUARD_STATE_GAP) {
        out.println();
        out.println(id + ": " + result.getConsequence());
        out.println("  " + result.getFix());
      } else if (result.hasAcceptance()) {
        GapAcceptance accepted = result.getAcceptance();
        out.println();
        out.println(
            TextTable.printable(
                id
                    + ": accepted by "
                    + accepted.getPrincipal()
                    + " until "
                    + Times.instant(accepted.getExpireTime())
                    + ": "
                    + accepted.getReason()));
      }
    }
    out.flush();
  }
}
