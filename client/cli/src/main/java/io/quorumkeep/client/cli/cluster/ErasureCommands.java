// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.Erasure;
import io.quorumkeep.v1.ErasurePhase;
import io.quorumkeep.v1.ErasureServiceGrpc;
import io.quorumkeep.v1.GetErasureRequest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Commands for erasure (crypto-shredding). */
public final class ErasureCommands {
  /** Not shorter: each look is a record of the audit trail. */
  private static final Duration WATCH_PERIOD = Duration.ofSeconds(2);

  private ErasureCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        CliCommand.calling(
                "finalize",
                ErasureServiceGrpc.getFinalizeDestructionMethod(),
                "Starts erasing (crypto-shredding) the material of all versions destroyed so"
                    + " far.")
            .field("--reason", "The reason, for the erasure certificate.")
            .flag("--dry-run", "", "Only show what it would cover.")
            .flag("--yes", "", "Do not prompt for confirmation.")
            .does(ErasureCommands::finalizeDestruction),
        CliCommand.of("status", "Shows the progress of the erasure.")
            .flag("--watch,-w", "", "Keep watching until no erasure is in progress.")
            .does(ErasureCommands::status),
        CliCommand.calling(
            "list",
            ErasureServiceGrpc.getListErasuresMethod(),
            "Lists erasure certificates, newest first."));
  }

  private static ExitCode finalizeDestruction(CommandContext invocation) {
    Erasure before = look(invocation);
    String coverage =
        String.format(
            Locale.ROOT,
            "It covers %d destroyed versions and rewraps the material of %d others.",
            before.getDestroyedVersions(),
            before.getMaterials());
    if (invocation.has("--dry-run")) {
      invocation.message(coverage + " Nothing was done.");
      invocation.output().print(before);
      return ExitCode.OK;
    }
    String epoch = "epoch-" + before.getEpoch();
    invocation.confirm(
        coverage + " The secret of " + epoch + " is then overwritten everywhere.", epoch);
    return invocation.call(ErasureServiceGrpc.getFinalizeDestructionMethod());
  }

  private static ExitCode status(CommandContext invocation) throws InterruptedException {
    Erasure erasure = look(invocation);
    invocation.output().print(erasure);
    while (invocation.has("--watch")
        && erasure.getPhase() != ErasurePhase.ERASURE_PHASE_IDLE
        && !invocation.terminal().out().checkError()) {
      TimeUnit.MILLISECONDS.sleep(WATCH_PERIOD.toMillis());
      erasure = look(invocation);
      invocation.output().print(erasure);
    }
    return ExitCode.OK;
  }

  private static Erasure look(CommandContext invocation) {
    return invocation.admin().getErasure(GetErasureRequest.getDefaultInstance()).getErasure();
  }
}
