// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.ArchiveImage;
import io.quorumkeep.v1.Erasure;
import io.quorumkeep.v1.ErasureCertificate;
import io.quorumkeep.v1.ErasurePhase;
import io.quorumkeep.v1.ErasureServiceGrpc;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetErasureRequest;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyEvent;
import io.quorumkeep.v1.ListErasuresRequest;
import io.quorumkeep.v1.ListErasuresResponse;
import io.quorumkeep.v1.ListImagesRequest;
import io.quorumkeep.v1.ListImagesResponse;
import io.quorumkeep.v1.ListKeyEventsRequest;
import io.quorumkeep.v1.ListKeyEventsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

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
        CliCommand.of(
                "check",
                "Lists each place that may still hold the material of a key.",
                "Exits with 7 if there is one.")
            .about("KEY", ResourceNameExpander::key, "The key, such as pay/card.")
            .does(ErasureCommands::check),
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
        coverage
            + " The members and the registered archives then destroy the secret of "
            + epoch
            + ".",
        epoch);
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

  private static ExitCode check(CommandContext invocation) {
    ErasureCheck check = read(invocation.admin(), invocation.subject());
    List<String> places = check.places();
    List<String> scope =
        List.of(
            "Checked: " + ErasureCheck.CHECKED + ".",
            "Not checked: " + ErasureCheck.UNCHECKED + ".");
    if (invocation.output().isJson()) {
      Map<String, Object> values =
          Map.of(
              "places", places,
              "checked", ErasureCheck.CHECKED,
              "notChecked", ErasureCheck.UNCHECKED);
      invocation.output().print(values);
      scope.forEach(invocation::message);
    } else if (places.isEmpty()) {
      // Users save this output as evidence, so it includes its scope.
      long number = check.certificate().orElseThrow().getNumber();
      invocation.terminal().out().println("Erasure certificate " + number + " covers the key.");
      scope.forEach(invocation.terminal().out()::println);
    } else {
      places.forEach(place -> invocation.terminal().out().println("It may be in " + place));
      scope.forEach(invocation::message);
    }
    return places.isEmpty() ? ExitCode.OK : ExitCode.VERIFICATION_FAILED;
  }

  /** The history is read after the rest, so that it has every deletion that the rest reflects. */
  private static ErasureCheck read(QuorumkeepAdmin admin, String name) {
    List<ArchiveImage> copies =
        allPages(
            token ->
                admin.listImages(
                    ListImagesRequest.newBuilder().setParent(name).setPageToken(token).build()),
            ListImagesResponse::getImagesList,
            ListImagesResponse::getNextPageToken);
    Key key = admin.getKey(GetKeyRequest.newBuilder().setName(name).build()).getKey();
    List<ErasureCertificate> certificates =
        allPages(
            token ->
                admin.listErasures(ListErasuresRequest.newBuilder().setPageToken(token).build()),
            ListErasuresResponse::getCertificatesList,
            ListErasuresResponse::getNextPageToken);
    List<KeyEvent> history =
        allPages(
            token ->
                admin.listKeyEvents(
                    ListKeyEventsRequest.newBuilder().setName(name).setPageToken(token).build()),
            ListKeyEventsResponse::getEventsList,
            ListKeyEventsResponse::getNextPageToken);
    return new ErasureCheck(
        key,
        history,
        copies,
        certificates,
        admin.getClusterStatus(GetClusterStatusRequest.getDefaultInstance()));
  }

  private static <P, T> List<T> allPages(
      Function<String, P> fetch, Function<P, List<T>> items, Function<P, String> nextToken) {
    List<T> all = new ArrayList<>();
    String token = "";
    do {
      P page = fetch.apply(token);
      all.addAll(items.apply(page));
      token = nextToken.apply(page);
    } while (!token.isEmpty());
    return all;
  }

  private static Erasure look(CommandContext invocation) {
    return invocation.admin().getErasure(GetErasureRequest.getDefaultInstance()).getErasure();
  }
}
