// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.access;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateGrantResponse;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.FeatureLevelProto;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.Permission;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;

/** {@code quorumkeep grant deny}: locks a principal out during an incident. */
final class DenyCommand {
  private static final int MAX_READABLE_LENGTH = 40;

  private DenyCommand() {}

  static CliCommand command() {
    return CliCommand.of(
            "deny",
            "Denies a principal everything, at once and on every node.",
            "It creates one deny of all permissions on *, which apply never prunes. Revoke that"
                + " grant to undo it.")
        .argument("PRINCIPAL", "A SPIFFE ID, whose path may end with /*; or group:ISSUER/GROUP.")
        .flag("--reason", "TEXT", CommonHelp.WHY)
        .does(DenyCommand::run);
  }

  private static ExitCode run(CommandContext invocation) {
    String principal = invocation.argument(0);
    CreateGrantRequest.Builder request =
        CreateGrantRequest.newBuilder()
            .setGrantId(grantId(principal))
            .setPrincipal(principal)
            .setReason(invocation.text("--reason").orElse(""))
            .setResource("*")
            .setEffect(Effect.EFFECT_DENY);
    int level = featureLevel(invocation);
    Permission.getDescriptor().getValues().stream()
        .filter(each -> each.getNumber() != 0)
        .filter(each -> each.getOptions().getExtension(FeatureLevelProto.valueSince) <= level)
        .forEach(each -> request.addPermissionsValue(each.getNumber()));
    CreateGrantResponse created = invocation.admin().createGrant(request.build());
    if (invocation.output().isJson()) {
      invocation.print(created);
    } else {
      invocation
          .terminal()
          .out()
          .println(
              created.getGrant().getName()
                  + " denies "
                  + TextTable.printable(principal)
                  + " everything");
      invocation.reportOffsite(created);
      created.getWarningsList().forEach(warning -> invocation.message("warning: " + warning));
    }
    return ExitCode.OK;
  }

  /** A cluster refuses the permissions of higher levels. Without read-cluster, all are tried. */
  private static int featureLevel(CommandContext invocation) {
    try {
      return invocation
          .admin()
          .getClusterStatus(GetClusterStatusRequest.getDefaultInstance())
          .getFeatureLevel();
    } catch (QuorumkeepException.PermissionDenied e) {
      return Integer.MAX_VALUE;
    }
  }

  /** The hash keeps principals apart that differ only in case or punctuation. */
  private static String grantId(String principal) {
    String readable =
        principal
            .replaceFirst("^spiffe://[^/]*/", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-");
    byte[] hash = Hashing.sha256(principal.getBytes(StandardCharsets.UTF_8));
    return ("deny-"
            + readable.substring(0, Math.min(MAX_READABLE_LENGTH, readable.length()))
            + "-"
            + HexFormat.of().formatHex(hash, 0, 4))
        .replaceAll("-+", "-");
  }
}
