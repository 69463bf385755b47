// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.v1.KeyServiceGrpc;
import java.util.List;

/** Commands about aliases, the alternative names of keys within a namespace. */
public final class AliasCommands {
  private static final String NAMESPACE = "pay, or namespaces/pay.";
  private static final String NAME = "The alias, without the alias/ prefix of AWS clients.";

  private AliasCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        CliCommand.calling(
                "set",
                KeyServiceGrpc.getSetAliasMethod(),
                "Creates an alias, or points it to another key.")
            .about("NAMESPACE", ResourceNameExpander::namespace, NAMESPACE)
            .field("--name", "alias_id", NAME)
            .last(Flag::required)
            .field("--target", "key_id", "A key in the same namespace, such as card.")
            .last(Flag::required)
            .sets("--replace", "replace", "true", "Change an existing alias.")
            .saying(AliasCommands::pointed),
        CliCommand.calling(
                "list", KeyServiceGrpc.getListAliasesMethod(), "Lists the aliases of a namespace.")
            .about("NAMESPACE", ResourceNameExpander::namespace, NAMESPACE)
            .field("--target", "key_id", "Only the aliases of this key, such as card."),
        CliCommand.calling(
                "delete",
                KeyServiceGrpc.getDeleteAliasMethod(),
                "Deletes an alias, but not its key.")
            .about("NAMESPACE", ResourceNameExpander::namespace, NAMESPACE)
            .field("--name", "alias_id", NAME)
            .last(Flag::required)
            .saying(invocation -> List.of("deleted " + alias(invocation))));
  }

  private static List<String> pointed(CommandContext invocation) {
    return List.of(alias(invocation) + " points to " + invocation.text("--target").orElseThrow());
  }

  private static String alias(CommandContext invocation) {
    return "the alias " + invocation.text("--name").orElseThrow() + " of " + invocation.subject();
  }
}
