// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.command;

import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.v1.GetNamespacePolicyRequest;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.NamespacePolicy;
import io.quorumkeep.v1.RequiredApprovals;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Edits a namespace policy; fields that are not given keep their values. */
public final class NamespacePolicyEditor {
  private static final String APPROVALS = "--approvals";

  private static final List<String> FLAGS =
      List.of(
          "--algorithms",
          "--minimum-strength",
          APPROVALS,
          "--proposals-live",
          "--max-lease",
          "--max-keys");

  private NamespacePolicyEditor() {}

  /** Adds the flags that say what is to change. The request has the policy at {@code path}. */
  public static CliCommand addTo(CliCommand command, String path) {
    return command
        .field(
            "--algorithms",
            path + ".algorithms",
            "The algorithms allowed for new keys, such as AES_256; or all.")
        .last(flag -> flag.emptiedBy("all"))
        .field(
            "--minimum-strength",
            path + ".minimum_strength_bits",
            "The minimum security strength of new keys, 112 to 256 bits.")
        .flag(
            APPROVALS,
            "OPERATION=COUNT",
            "How many others must approve, 0 to 5, such as destroy-key=2.")
        .last(Flag::repeated)
        .field(
            "--proposals-live",
            path + ".proposal_lifetime",
            "The maximum lifetime of a proposal, 5m to 30d.")
        .field(
            "--max-lease",
            path + ".max_lease",
            "How long a client may cache a data key, 1s to 24h. A new namespace has 5m.")
        .field(
            "--max-keys",
            path + ".max_keys",
            "How many keys that are not destroyed it may have, up to 100,000; 0 for no limit.");
  }

  public static boolean areGiven(CommandContext invocation) {
    return FLAGS.stream().anyMatch(invocation::has);
  }

  /** The same flags as words, for another command that takes them. */
  static String words(CommandContext invocation) {
    return FLAGS.stream()
        .filter(invocation::has)
        .map(flag -> " " + flag + " " + String.join(",", invocation.texts(flag)))
        .collect(Collectors.joining());
  }

  /** The policy in force, with other approvals. All else that changes is a field of the request. */
  public static NamespacePolicy inForce(CommandContext invocation, String namespace) {
    NamespacePolicy policy =
        invocation
            .admin()
            .getNamespacePolicy(GetNamespacePolicyRequest.newBuilder().setName(namespace).build())
            .getPolicy();
    Map<GuardedOperation, RequiredApprovals> approvals = new TreeMap<>();
    policy.getRequiredApprovalsList().forEach(one -> approvals.put(one.getOperation(), one));
    for (String text : invocation.texts(APPROVALS)) {
      RequiredApprovals one = approvals(text);
      approvals.put(one.getOperation(), one);
    }
    return policy.toBuilder()
        .clearRequiredApprovals()
        .addAllRequiredApprovals(approvals.values())
        .build();
  }

  private static RequiredApprovals approvals(String text) {
    String[] parts = text.split("=", -1);
    if (parts.length != 2) {
      throw new UsageException("not OPERATION=COUNT: \"" + text + "\"");
    }
    RequiredApprovals.Builder needed = RequiredApprovals.newBuilder();
    MessageFieldParser.set(needed, "operation", List.of(parts[0]));
    MessageFieldParser.set(needed, "count", List.of(parts[1]));
    return needed.build();
  }
}
