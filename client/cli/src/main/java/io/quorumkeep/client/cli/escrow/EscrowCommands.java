// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.escrow;

import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.client.cli.io.ValueFormatter;
import io.quorumkeep.client.recovery.OpenedEscrowCopy;
import io.quorumkeep.v1.ArchiveServiceGrpc;
import io.quorumkeep.v1.GetImageRequest;
import io.quorumkeep.v1.GetImageResponse;
import io.quorumkeep.v1.VerifyImageRequest;
import io.quorumkeep.v1.VerifyImageResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Commands about escrow copies of key versions. */
public final class EscrowCommands {
  private EscrowCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        CliCommand.calling(
                "list",
                ArchiveServiceGrpc.getListImagesMethod(),
                "Lists the escrow copies of a key, or of a namespace.")
            .about("PARENT", ResourceNameExpander::parent, "pay, pay/card, or a full name."),
        CliCommand.of(
                "get", "Exports an escrow copy to a new file. Only a recovery key can decrypt it.")
            .filling(GetImageRequest.getDefaultInstance())
            .about("VERSION", ResourceNameExpander::version, CommonHelp.VERSION)
            .flag("--out", "FILE", "A new file that only you can read.")
            .last(Flag::required)
            .guardedAs("export-archive")
            .does(EscrowCommands::get),
        CliCommand.of("verify", "Verifies an escrow copy on a node and shows who can decrypt it.")
            .about("VERSION", ResourceNameExpander::version, CommonHelp.VERSION)
            .does(EscrowCommands::verify),
        CliCommand.calling(
                "create",
                ArchiveServiceGrpc.getArchiveKeyVersionMethod(),
                "Creates an escrow copy of a version, or recreates it for the current"
                    + " recipients.")
            .about("VERSION", ResourceNameExpander::version, CommonHelp.VERSION),
        CliCommand.calling(
                "delete",
                ArchiveServiceGrpc.getDeleteImageMethod(),
                "Deletes the escrow copy of a destroyed version, which makes it unrecoverable.")
            .about("VERSION", ResourceNameExpander::version, CommonHelp.VERSION)
            .field("--reason", CommonHelp.WHY)
            .guardedAs("destroy-key")
            .asking("Without its escrow copy, %s can never be recovered."),
        RecoveryKeyFlags.addTo(
            CliCommand.of(
                    "open",
                    "Decrypts an escrow copy offline to test it and show what it contains."
                        + " Prints",
                    "no material: 'quorumkeep key recover' restores it to its cluster.")
                .argument("IMAGE", "A file from 'escrow get'.")
                .does(EscrowCommands::open)));
  }

  private static ExitCode get(CommandContext invocation) throws IOException {
    OutputTarget to =
        OutputTarget.ofSecret(invocation.terminal(), invocation.text("--out").orElseThrow())
            .butNoTerminal(OutputTarget.NO_BYTES);
    return to.take(out -> {
      GetImageResponse answer =
          invocation.admin().getImage(invocation.fill(GetImageRequest.newBuilder()).build());
      byte[] content = answer.getContent().toByteArray();
      if (!OpenedEscrowCopy.digestOf(content)
          .equals(ValueFormatter.hex(answer.getImage().getImageDigest()))) {
        throw new UsageException(
            "the downloaded escrow copy does not match the one on record; nothing was saved");
      }
      out.write(content);
      if (!to.isStandard()) {
        invocation.output().print(answer.getImage());
      }
      return "";
    });
  }

  private static ExitCode verify(CommandContext invocation) {
    VerifyImageResponse answer =
        invocation
            .admin()
            .verifyImage(VerifyImageRequest.newBuilder().setName(invocation.subject()).build());
    invocation.output().print(answer);
    if (!answer.getIntact()) {
      invocation.message("the escrow copy is not what was escrowed");
      return ExitCode.VERIFICATION_FAILED;
    }
    return ExitCode.OK;
  }

  private static ExitCode open(CommandContext invocation) {
    try (OpenedEscrowCopy opened = RecoveryKeyFlags.open(invocation, invocation.argument(0))) {
      print(invocation, opened);
    }
    return ExitCode.OK;
  }

  public static void print(CommandContext invocation, OpenedEscrowCopy opened) {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("name", opened.name());
    values.put("clusterId", opened.clusterId());
    values.put("algorithm", opened.algorithm());
    values.put("materialBytes", opened.materialBytes());
    values.put("commitment", opened.commitment());
    invocation.output().print(values);
  }
}
