// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.access;

import io.quorumkeep.client.admin.Scans;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.PointInTimeParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.audit.Claim;
import io.quorumkeep.client.cli.audit.CoveredPeriod;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.CheckAccessRequest;
import io.quorumkeep.v1.DryRunGrantRequest;
import io.quorumkeep.v1.DryRunGrantResponse;
import io.quorumkeep.v1.HistoryServiceGrpc;
import java.util.List;
import java.util.stream.Stream;

/** Commands about what the grants mean, and would have meant. */
public final class AccessCommands {
  private static final List<String> GRANT = List.of("--principal", "--resource");
  private static final List<String> RIGHTS = List.of("--permission", "--role");

  private static final List<String> CONDITIONS =
      List.of("--until", "--hours", "--network", "--associated-data", "--uses-per-day");

  private AccessCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        CliCommand.of(
                "check",
                "Checks whether a principal had access to a key at a given time.",
                "Exits with 0 either way: check the output, not the exit code.")
            .filling(CheckAccessRequest.getDefaultInstance())
            .about("KEY", ResourceNameExpander::keyOrVersion, CommonHelp.KEY_OR_VERSION)
            .field("--principal", "Who.")
            .last(Flag::required)
            .flag("--at", "MOMENT", PointInTimeParser.FORM)
            .last(Flag::required)
            .field("--permission", "retrieve-key, rotate-key, … Default: retrieval.")
            .field("--group", "groups", "The principal's groups, each as group:ISSUER/GROUP.")
            .field("--source-address", "The caller's IP address, for grants with --network.")
            .field("--associated-data", "For grants that require fields: tenant=acme,table=cards.")
            .does(AccessCommands::check),
        AccessExplainCommand.command(),
        GrantCommands.grant(
                CliCommand.of(
                        "dry-run",
                        "Counts the recorded uses whose outcome a grant change would alter.",
                        "Changes nothing. Pass --revoke, or the --principal, --resource and"
                            + " --permission or --role of a grant.")
                    .filling(DryRunGrantRequest.getDefaultInstance())
                    .field("--revoke", "A grant to revoke.")
                    .last(flag -> flag.named(ResourceNameExpander::grant)),
                "create.",
                flag -> flag)
            .field("--from", "from_sequence", "The first audit record. Default: the oldest.")
            .field("--to", "to_sequence", "The last audit record. Default: the newest.")
            .field("--examples", "max_examples", "How many to show, up to 100. Default: 10.")
            .last(flag -> flag.defaultsTo("10"))
            .does(AccessCommands::dryRun));
  }

  private static ExitCode check(CommandContext invocation) {
    return invocation.call(
        HistoryServiceGrpc.getCheckAccessMethod(),
        invocation
            .fill(CheckAccessRequest.newBuilder())
            .setAt(PointInTimeParser.parse(invocation.text("--at").orElseThrow()))
            .build());
  }

  private static ExitCode dryRun(CommandContext invocation) {
    boolean revokes = invocation.has("--revoke");
    if (revokes
        && Stream.of(GRANT, RIGHTS, CONDITIONS).flatMap(List::stream).anyMatch(invocation::has)) {
      throw new UsageException("one change at a time: use --revoke on its own");
    }
    if (!revokes
        && !(GRANT.stream().allMatch(invocation::has)
            && RIGHTS.stream().anyMatch(invocation::has))) {
      throw new UsageException(
          "specify a change: --revoke GRANT, or --principal, --resource and --permission"
              + " or --role");
    }
    DryRunGrantRequest.Builder request = invocation.fillFlags(DryRunGrantRequest.newBuilder());
    if (revokes) {
      request.setRevoke(ResourceNameExpander.grant(invocation.text("--revoke").orElseThrow()));
    }
    CoveredPeriod covered = new CoveredPeriod(invocation);
    DryRunGrantResponse result = Scans.dryRun(invocation.admin(), request.build(), covered);
    covered.covered(result.getCoverage());
    covered.expectPeriod();
    if (result.getUndecided() > 0) {
      covered.addGap(
          "The records or sums of the undecided uses lack what the conditions depend on, so those"
              + " uses may change too.");
    }
    invocation
        .output()
        .print(invocation.output().isJson() ? result : result.toBuilder().clearCoverage().build());
    if (!invocation.output().isJson()) {
      invocation.message(
          "only uses of keys are counted, not requests such as reading the trail or managing keys");
    }
    return covered.report(Claim.ofList(result.getWouldBeDenied() + result.getWouldBeAllowed()));
  }
}
