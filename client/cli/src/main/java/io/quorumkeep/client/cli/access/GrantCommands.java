// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.access;

import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.EffectiveState;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.OutputPrinter;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.v1.Grant;
import io.quorumkeep.v1.GrantServiceGrpc;
import io.quorumkeep.v1.ListGrantsRequest;
import io.quorumkeep.v1.ListGrantsResponse;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.RevokeGrantResponse;
import java.time.Instant;
import java.util.List;

/** Commands that manage grants (access control). */
public final class GrantCommands {
  private GrantCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        grant(
                CliCommand.calling(
                        "create",
                        GrantServiceGrpc.getCreateGrantMethod(),
                        "Creates a grant that allows access, or denies it with --deny.")
                    .about(
                        "GRANT", ResourceNameExpander::grant, "Its name, such as payments-read."),
                "",
                Flag::required)
            .sets(
                "--replace",
                "replace",
                "true",
                "Atomically replace the existing grant with this name.")
            .guardedAs("revoke-grant")
            .does(GrantCommands::create),
        CliCommand.calling("list", GrantServiceGrpc.getListGrantsMethod(), "Lists all grants.")
            .does(GrantCommands::list),
        CliCommand.calling("revoke", GrantServiceGrpc.getRevokeGrantMethod(), "Revokes a grant.")
            .about("GRANT", ResourceNameExpander::grant, "payments-read, or grants/payments-read.")
            .field("--reason", CommonHelp.WHY)
            .guardedAs("revoke-grant")
            .asking("Revoking %s takes effect immediately.")
            .does(GrantCommands::revoke),
        DenyCommand.command());
  }

  private static ExitCode revoke(CommandContext invocation) {
    RevokeGrantResponse revoked =
        invocation.admin().revokeGrant(invocation.fill(RevokeGrantRequest.newBuilder()).build());
    invocation.print(revoked);
    invocation.message(revoked.getGrant().getName() + " is revoked");
    if (revoked.getGrant().hasManagedBy()) {
      invocation.message(
          "warning: "
              + revoked.getGrant().getManagedBy()
              + " manages this grant; remove it from that manifest too");
    }
    return ExitCode.OK;
  }

  private static ExitCode create(CommandContext invocation) {
    if (invocation.has("--permission") == invocation.has("--role")) {
      throw new UsageException("specify either --permission or --role");
    }
    return invocation.call(GrantServiceGrpc.getCreateGrantMethod());
  }

  /** The response does not carry the time of the cluster, so the local clock decides on expiry. */
  private static ExitCode list(CommandContext invocation) {
    if (invocation.output().isJson()) {
      return invocation.call(GrantServiceGrpc.getListGrantsMethod());
    }
    ListGrantsRequest.Builder request = invocation.fill(ListGrantsRequest.newBuilder());
    List<Grant> grants =
        Pages.of(
                token -> invocation.admin().listGrants(request.setPageToken(token).build()),
                ListGrantsResponse::getNextPageToken)
            .flatMap(page -> page.getGrantsList().stream())
            .toList();
    Instant now = Instant.now();
    List<String> states =
        grants.stream()
            .map(grant -> EffectiveState.isExpired(grant, now) ? "EXPIRED" : "-")
            .toList();
    TextTable table = OutputPrinter.rows(Grant.getDescriptor(), grants);
    invocation
        .output()
        .print(states.contains("EXPIRED") ? table.withColumn("STATE", states) : table);
    return ExitCode.OK;
  }

  /** The flags that describe a grant, which is in the request at {@code path}. */
  static CliCommand grant(
      CliCommand command, String path, java.util.function.UnaryOperator<Flag> each) {
    return command
        .field(
            "--principal",
            path + "principal",
            "The principal, whose path may end with /*; or group:ISSUER/GROUP.")
        .last(each)
        .field("--resource", path + "resource", "pay/card, pay/card-*, pay/*, or * for everything.")
        .last(flag -> each.apply(flag.named(ResourceNameExpander::resource)))
        .field(
            "--permission", path + "permissions", "retrieve-key, create-key, …; comma-separated.")
        .field("--role", path + "role", "Instead of --permission: key-user, auditor, …")
        .last(flag -> flag.named(ResourceNameExpander::role))
        .sets(
            "--deny", path + "effect", "deny", "Deny access, overriding any grant that allows it.")
        .last(flag -> flag.defaultsTo("allow"))
        .field("--until", path + "conditions.expire_time", "When the grant expires.")
        .field(
            "--hours",
            path + "conditions.hours",
            "Applies only during these hours: 'Mon-Fri 08:00-18:00 +01:00', 'Sat 22:00-06:00"
                + " UTC'.")
        .field(
            "--network",
            path + "conditions.networks",
            "Applies only to connections from these networks: 10.1.0.0/16, 2001:db8::/32.")
        .field(
            "--associated-data",
            path + "conditions.associated_data",
            "Applies only if the associated data has these fields: tenant=acme,table.")
        .field(
            "--uses-per-day",
            path + "conditions.uses_per_day",
            "The maximum number of key uses per UTC day.");
  }
}
