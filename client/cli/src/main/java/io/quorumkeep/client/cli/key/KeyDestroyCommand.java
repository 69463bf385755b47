// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.DestroyKeyRequest;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyVersion;
import java.util.Locale;
import java.util.Optional;

/** Destroys a key or a version: in some time, so that it can be taken back, or at once. */
final class KeyDestroyCommand {
  private static final String MIRRORED =
      "It is mirrored: nothing is destroyed until each version has an escrow copy, and"
          + " missing copies are created first. To destroy it permanently, first"
          + " turn mirroring off: key update --mirrored false";

  private KeyDestroyCommand() {}

  static CliCommand command() {
    return CliCommand.of(
            "destroy",
            "Schedules the destruction of a key with all its versions, or of one version.",
            "Until then it cannot be used, and 'key keep' cancels the destruction. --now"
                + " destroys it",
            "immediately and needs an approved proposal. Material is unrecoverable after"
                + " 'erasure finalize'.")
        .filling(DestroyKeyRequest.getDefaultInstance())
        .about("KEY", ResourceNameExpander::keyOrVersion, CommonHelp.KEY_OR_VERSION)
        .with(
            new Flag("--in", "SPAN", "The waiting period, from 7d to 365d. Default: 30d.", "after"))
        .flag("--now", "", "Destroy it immediately.")
        .guardedAs("destroy-key")
        .field("--reason", CommonHelp.WHY)
        .flag("--dry-run", "", "Show what it is, who used it last and what would be refused.")
        .flag("--yes", "", "Do not prompt for confirmation.")
        .does(KeyDestroyCommand::run);
  }

  private static ExitCode run(CommandContext invocation) {
    boolean now = invocation.has("--now");
    if (now && invocation.has("--in")) {
      throw new UsageException("--now or --in, not both");
    }
    if (!now && invocation.has("--proposal")) {
      throw new UsageException("--proposal requires --now");
    }
    boolean dryRun = invocation.has("--dry-run");
    if (dryRun || !invocation.has("--yes")) {
      GetKeyResponse found =
          invocation
              .admin()
              .getKey(GetKeyRequest.newBuilder().setName(invocation.subject()).build());
      invocation.message(lastUse(found.getVersion()));
      if (found.hasLastUseWarning()) {
        invocation.message("warning: " + found.getLastUseWarning());
      }
      if (invocation.subject().equals(found.getKey().getName())
          && found.getKey().getCurrentVersion() > 1) {
        invocation.message("Its older versions may be in use too: see 'key uses'.");
      }
      if (found.getKey().getMirrored()) {
        invocation.message(MIRRORED);
      }
      if (dryRun) {
        return dryRun(invocation, found);
      }
      invocation.confirm(
          now
              ? "Destroying " + invocation.subject() + " cannot be undone."
              : "Scheduling its destruction.",
          invocation.subject());
    }
    if (now) {
      return invocation.call(KeyServiceGrpc.getDestroyKeyMethod());
    }
    ExitCode result = invocation.call(KeyServiceGrpc.getScheduleDestructionMethod());
    invocation.message(
        "the destruction is scheduled; to cancel it: quorumkeep key keep "
            + ResourceNameExpander.brief(invocation.subject()));
    return result;
  }

  private static ExitCode dryRun(CommandContext invocation, GetKeyResponse found) {
    invocation.output().print(found);
    Optional<String> refusal = refusal(invocation, found);
    invocation.message(
        refusal.map(why -> "the cluster would refuse: " + why).orElse("nothing was changed"));
    return refusal.isPresent() ? ExitCode.CONFLICT : ExitCode.OK;
  }

  /** Why the cluster would refuse, as far as that can be read. */
  private static Optional<String> refusal(CommandContext invocation, GetKeyResponse found) {
    Key key = found.getKey();
    KeyVersion version = found.getVersion();
    boolean whole = invocation.subject().equals(key.getName());
    boolean planned =
        whole ? key.hasScheduledDestructionTime() : version.hasScheduledDestructionTime();
    if (key.getState() == KeyState.KEY_STATE_DESTROYED
        || (!whole && version.getState() == KeyState.KEY_STATE_DESTROYED)) {
      return Optional.of("it is already destroyed");
    }
    if (!key.getDeletable()) {
      return Optional.of("the key is not deletable; 'key update --deletable true' changes that");
    }
    if (!whole && version.getName().endsWith("/" + key.getCurrentVersion())) {
      return Optional.of("the version is the current one; rotate the key first, or destroy it");
    }
    if (planned && !invocation.has("--now")) {
      return Optional.of("its destruction is already scheduled");
    }
    return Optional.empty();
  }

  private static String lastUse(KeyVersion version) {
    if (version.getUseCount() > 0 && version.getLastUsePrincipal().isEmpty()) {
      return version.getName()
          + " was used"
          + (version.hasLastUseTime() ? ", last at " + Times.instant(version.getLastUseTime()) : "")
          + ", but the cluster no longer knows by whom";
    }
    return version.getLastUsePrincipal().isEmpty()
        ? version.getName() + " has no recorded use"
        : String.format(
            Locale.ROOT,
            "%s was last used by %s at %s, audit sequence %d",
            version.getName(),
            version.getLastUsePrincipal(),
            Times.instant(version.getLastUseTime()),
            version.getLastUseSequence());
  }
}
