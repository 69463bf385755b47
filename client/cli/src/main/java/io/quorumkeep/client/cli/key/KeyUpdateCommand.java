// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import com.google.protobuf.FieldMask;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Edits attributes of a key as it is; what is not named stays. */
final class KeyUpdateCommand {
  private KeyUpdateCommand() {}

  static CliCommand command() {
    return KeyCommands.attributes(
            CliCommand.of(
                    "update",
                    "Updates attributes; omitted ones are unchanged.",
                    "Fails if the key is modified concurrently.")
                .filling(Key.getDefaultInstance())
                .about("KEY", ResourceNameExpander::key, CommonHelp.KEY)
                .field("--label", "labels", "May be repeated.")
                .flag("--remove-label", "NAME", "May be repeated.")
                .last(Flag::repeated))
        .field(
            "--activate-time,--activate-at",
            "scheduled_activation_time",
            "Activate a pre-active key automatically at this time (RFC 3339).")
        .sets(
            "--no-activate-time",
            "scheduled_activation_time",
            "none",
            "Cancel the scheduled activation of a pre-active key.")
        .field("--etag", "Only if the key still has this etag.")
        .flag("--reason", "TEXT", CommonHelp.WHY)
        .does(KeyUpdateCommand::run);
  }

  private static ExitCode run(CommandContext invocation) {
    if (invocation.has("--activate-time") && invocation.has("--no-activate-time")) {
      throw new UsageException("--activate-time or --no-activate-time, not both");
    }
    Set<String> changed = changed(invocation);
    if (changed.isEmpty()) {
      throw new UsageException("nothing to change: see update --help");
    }
    Key seen = KeyCommands.of(invocation);
    Key.Builder edited = invocation.fillFlags(seen.toBuilder());
    if (changed.contains("labels")) {
      Map<String, String> labels = new TreeMap<>(seen.getLabelsMap());
      invocation.texts("--remove-label").forEach(labels::remove);
      if (invocation.has("--label")) {
        labels.putAll(edited.getLabelsMap());
      }
      edited.clearLabels().putAllLabels(labels);
    }
    return invocation.call(
        KeyServiceGrpc.getUpdateKeyMethod(),
        UpdateKeyRequest.newBuilder()
            .setKey(edited)
            .setUpdateMask(FieldMask.newBuilder().addAllPaths(changed))
            .setReason(invocation.text("--reason").orElse(""))
            .build());
  }

  /** The fields of the key that flags were given for. */
  private static Set<String> changed(CommandContext invocation) {
    Set<String> fields = new TreeSet<>();
    for (Flag flag : invocation.command().flags()) {
      if (flag.path() != null && invocation.has(flag.name())) {
        fields.add(flag.path().split("[.]", 2)[0]);
      }
    }
    fields.remove("etag");
    if (invocation.has("--remove-label")) {
      fields.add("labels");
    }
    if (fields.contains("originator_usage_period") || fields.contains("recipient_usage_period")) {
      fields.add("originator_usage_period"); // The API changes both together.
      fields.add("recipient_usage_period");
    }
    return fields;
  }
}
