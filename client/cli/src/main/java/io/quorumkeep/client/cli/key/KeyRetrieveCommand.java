// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.RetrieveKeyResponse;
import java.io.IOException;
import java.util.Base64;

/**
 * Retrieves material, and is careful where it puts it: into a file that only its owner reads, into
 * a pipe, and onto a screen or into JSON only if that is asked for.
 */
final class KeyRetrieveCommand {
  private KeyRetrieveCommand() {}

  static CliCommand command() {
    return CliCommand.of(
            "retrieve",
            "Retrieves the material of a key or version.",
            "Raw bytes go to --out, or to standard output if that is not a terminal.")
        .about("KEY", ResourceNameExpander::keyOrVersion, CommonHelp.KEY_OR_VERSION)
        .flag("--out", "FILE", "Write the raw bytes to a new file that only you can read.")
        .flag("--show-material", "", "Print the material, as base64.")
        .does(KeyRetrieveCommand::run);
  }

  private static ExitCode run(CommandContext invocation) throws IOException {
    OutputTarget to =
        OutputTarget.ofSecret(
            invocation.terminal(), invocation.text("--out").orElse(InputFiles.STANDARD));
    boolean shown =
        to.isStandard() && (invocation.has("--show-material") || invocation.output().isJson());
    if (!shown) {
      to.butNoTerminal(
          "material is not printed to a terminal; use --out FILE, a pipe, or --show-material");
    }
    return to.take(out -> {
      try (RetrievedKey key = invocation.client().retrieve(invocation.subject())) {
        if (!shown) {
          key.useMaterial(out::write);
        }
        if (shown || invocation.output().isJson()) {
          show(invocation, key);
        }
        return key.length() + " bytes of " + key.name();
      }
    });
  }

  private static void show(CommandContext invocation, RetrievedKey key) {
    boolean withMaterial = invocation.has("--show-material");
    if (invocation.output().isJson()) {
      RetrieveKeyResponse.Builder answer =
          RetrieveKeyResponse.newBuilder()
              .setName(key.name())
              .setAlgorithm(KeyAlgorithm.valueOf("KEY_ALGORITHM_" + key.algorithm()))
              .setState(KeyState.valueOf("KEY_STATE_" + key.state()))
              .setAuditSequence(key.auditSequence());
      if (withMaterial) {
        answer.setMaterial(key.mapMaterial(ByteString::copyFrom));
      }
      invocation.output().printSetFields(answer.build());
    } else {
      invocation
          .output()
          .print(
              new TextTable("NAME", "ALGORITHM", "STATE", "AUDIT SEQUENCE", "MATERIAL (BASE64)")
                  .row(
                      key.name(),
                      key.algorithm(),
                      key.state().name(),
                      Long.toString(key.auditSequence()),
                      key.mapMaterial(Base64.getEncoder()::encodeToString)));
    }
  }
}
