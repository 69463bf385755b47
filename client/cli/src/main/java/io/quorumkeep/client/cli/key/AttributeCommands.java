// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.AttributeType;
import io.quorumkeep.v1.FindVersionsRequest;
import io.quorumkeep.v1.FindVersionsResponse;
import io.quorumkeep.v1.FoundVersion;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.SetAttributesRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Commands and flags for the attributes of versions. */
final class AttributeCommands {
  private static final String FLAG = "--attribute";
  private static final String FORM =
      " Write NAME:TYPE=VALUE for the types uri, integer, enumeration, boolean, time and bytes.";
  private static final Pattern TYPED =
      Pattern.compile("(.+):(text|uri|integer|enumeration|boolean|time|bytes|ttlv)");

  private AttributeCommands() {}

  /** Adds the flag that {@link #given} reads. */
  static CliCommand withFlag(CliCommand command, String text) {
    return command.flag(FLAG, "NAME=VALUE", text + FORM).last(Flag::repeated);
  }

  static List<Attribute> given(CommandContext invocation) {
    return invocation.texts(FLAG).stream().map(AttributeCommands::parse).toList();
  }

  private static Attribute parse(String text) {
    String[] parts = text.split("=", 2);
    if (parts.length < 2) {
      throw new UsageException("not NAME=VALUE: \"" + text + "\"");
    }
    Attribute.Builder attribute = Attribute.newBuilder().setName(parts[0]).setValue(parts[1]);
    Matcher typed = TYPED.matcher(parts[0]);
    if (typed.matches()) {
      attribute
          .setName(typed.group(1))
          .setType(
              AttributeType.valueOf(
                  MessageFieldParser.constant(AttributeType.getDescriptor(), typed.group(2))));
    }
    return attribute.build();
  }

  static CliCommand find() {
    return withFlag(
            CliCommand.of("find", "Lists the versions that have some attributes, newest first.")
                .about("NAMESPACE", ResourceNameExpander::namespace, "pay, or namespaces/pay."),
            "A value that they must have. Default: any attribute.")
        .does(AttributeCommands::find);
  }

  private static ExitCode find(CommandContext invocation) {
    FindVersionsRequest.Builder request =
        FindVersionsRequest.newBuilder()
            .setParent(invocation.subject())
            .addAllAttributes(given(invocation))
            .setPageSize(500);
    Stream<FoundVersion> found =
        Pages.of(
                token -> invocation.admin().findVersions(request.setPageToken(token).build()),
                FindVersionsResponse::getNextPageToken)
            .flatMap(page -> page.getVersionsList().stream());
    invocation.output().printAll(FoundVersion.getDescriptor(), found);
    return ExitCode.OK;
  }

  static CliCommand change() {
    return withFlag(
            CliCommand.of(
                    "attributes",
                    "Shows or changes the attributes of a version. They are not secret, and no"
                        + " erasure removes them.")
                .about("KEY", ResourceNameExpander::keyOrVersion, CommonHelp.KEY_OR_VERSION),
            "Replaces all values of this name.")
        .flag("--remove", "NAME", "Removes all values of this name.")
        .last(Flag::repeated)
        .does(AttributeCommands::change);
  }

  private static ExitCode change(CommandContext invocation) {
    GetKeyResponse found =
        invocation.admin().getKey(GetKeyRequest.newBuilder().setName(invocation.subject()).build());
    List<Attribute> all = new ArrayList<>(found.getVersion().getAttributesList());
    for (String name : invocation.texts("--remove")) {
      if (!all.removeIf(each -> each.getName().equals(name))) {
        throw new UsageException(invocation.subject() + " has no attribute \"" + name + "\"");
      }
    }
    List<Attribute> added = given(invocation);
    added.forEach(next ->
        all.removeIf(each -> !each.getPublicKey() && each.getName().equals(next.getName())));
    all.addAll(added);
    if (invocation.has("--remove") || !added.isEmpty()) {
      invocation.reportOffsite(
          invocation
              .admin()
              .setAttributes(
                  SetAttributesRequest.newBuilder()
                      .setName(found.getVersion().getName())
                      .setEtag(found.getKey().getEtag())
                      .addAllAttributes(all)
                      .build()));
    }
    invocation.output().printAll(Attribute.getDescriptor(), all.stream());
    return ExitCode.OK;
  }
}
