// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.admin.ScanProgress;
import io.quorumkeep.client.admin.Scans;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What a cluster with much data does to its callers when it grows, restarts or is backed up. */
@Command(
    name = "size",
    mixinStandardHelpOptions = true,
    description = {
      "Fills a node through its public API. Then empty members join, each node restarts and takes"
          + " a snapshot, all keys are listed, and a backup is made and restored. Clients send"
          + " requests throughout.",
      "No request may take longer than 1 s, or 3 s while a member joins, and no process may use"
          + " more memory than the Helm chart gives it."
    })
final class LargeDatasetTrial implements Callable<Integer> {
  private static final double BYTES_IN_GIB = 1L << 30;

  /**
   * Three stores, their snapshots, logs and audit files, a backup, and what is restored from it.
   */
  private static final int COPIES_ON_DISK = 12;

  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final Duration USUAL_WAIT = Duration.ofSeconds(1);
  private static final Duration JOINING_WAIT = Duration.ofSeconds(3);

  /** Filling is work for all CPUs, so it says little about waits. */
  private static final Duration ANY_WAIT = ChaosInvariants.TIMEOUT;

  /** They come in empty, after the first node was filled. */
  private static final int RESERVES = 2;

  private static final Pattern SNAPSHOT = Pattern.compile("cp-\\d+-(\\d+)");
  private static final int SNAPSHOT_DEPTH = 4;
  private static final String BACKUP = "backup";

  /** As in a container of the chart, where half of the memory is for the heap. */
  private static final CommandRun.Room CLIENT_ROOM = room(PeakMemoryTracker.CLIENT_MIB);

  private static final CommandRun.Room SERVER_ROOM = room(PeakMemoryTracker.NODE_MIB);

  @Option(
      names = "--gib",
      paramLabel = "N",
      description = "Total size of the keys in a node's store. Default: ${DEFAULT-VALUE}")
  private double gib = 1;

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "Number of keys. Default: few, with labels as long as they can be")
  private long keys;

  @Option(
      names = "--records",
      paramLabel = "N",
      description = "Uses the keys until this many audit records are added. Default: 0")
  private long records;

  @Option(
      names = "--wait-factor",
      paramLabel = "N",
      description =
          "Allows waits N times as long, on a machine with other work. Default: ${DEFAULT-VALUE}")
  private int waitFactor = 1;

  @Option(
      names = "--rest-ms",
      paramLabel = "N",
      description =
          "How long callers rest between two requests; the one that creates keys rests 50 ms at"
              + " least. Default: ${DEFAULT-VALUE}")
  private int restMillis = 20;

  @Option(
      names = "--snapshot-every",
      paramLabel = "N",
      description = "A node takes a snapshot after this many entries. Default: ${DEFAULT-VALUE}")
  private int snapshotEvery = 3_000;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws Exception {
    if (restMillis < 0 || snapshotEvery < 100) {
      throw new ParameterException(
          spec.commandLine(), "--rest-ms must be 0 or more, and --snapshot-every 100 or more");
    }
    long bytes = (long) (gib * BYTES_IN_GIB);
    requireRoom(Path.of(System.getProperty("java.io.tmpdir")), bytes);
    PrintWriter out = spec.commandLine().getOut();
    ClusterOptions options =
        new ClusterOptions(
            1,
            null,
            ClusterOptions.FULL_SPEED,
            Map.of("QUORUMKEEP_RAFT_SNAPSHOT_THRESHOLD", Integer.toString(snapshotEvery)));
    Duration rest = Duration.ofMillis(restMillis);
    Duration creatorRest = Collections.max(List.of(rest, KeyCreationLoad.USUAL_REST));
    try (ChaosCluster chaosCluster = ChaosCluster.open(RESERVES, rest, creatorRest, options);
        PeakMemoryTracker peaks = PeakMemoryTracker.watch(chaosCluster.cluster())) {
      TimedSteps steps =
          new TimedSteps(chaosCluster.traffic(), peaks, waitFactor, spec.commandLine().getErr());
      fill(chaosCluster, steps, bytes);
      change(chaosCluster, steps);
      ask(chaosCluster, steps);
      restore(chaosCluster, steps);
      requireAlive(chaosCluster.cluster().nodes());
      steps.take("check all records and states", ANY_WAIT, () -> out.println(chaosCluster.prove()));
      steps.lines().forEach(out::println);
      peaks.lines().forEach(out::println);
      if (steps.areGood() && peaks.areGood()) {
        return 0;
      }
      chaosCluster.keepLogs();
      return 1;
    }
  }

  /** The first compiler alone would leave out what CPUs have for encryption and hashes. */
  private static CommandRun.Room room(int mebibytes) {
    List<String> flags = new ArrayList<>(ClusterOptions.FULL_SPEED);
    flags.addAll(NodeProcess.compileCommands());
    flags.add("-Xmx" + mebibytes / 2 + "m");
    return new CommandRun.Room(flags, TIMEOUT);
  }

  private void requireRoom(Path directory, long bytes) {
    long free = directory.toFile().getUsableSpace();
    if (free / COPIES_ON_DISK < bytes) {
      throw new ParameterException(
          spec.commandLine(),
          String.format(
              Locale.ROOT,
              "%s has %.1f GiB free, which is enough for --gib %.1f",
              directory,
              free / BYTES_IN_GIB,
              free / BYTES_IN_GIB / COPIES_ON_DISK));
    }
  }

  private void fill(ChaosCluster chaosCluster, TimedSteps steps, long bytes) throws Exception {
    // One node alone is filled faster than all.
    long count = keys > 0 ? keys : ClusterPopulator.fewestKeys(bytes);
    ClusterPopulator filling = new ClusterPopulator(chaosCluster.client(), count, bytes);
    steps.take("create " + count + " keys", ANY_WAIT, filling::createKeys);
    if (records > 0) {
      steps.take("use keys " + records + " times", ANY_WAIT, () -> filling.useKeys(records));
    }
  }

  private static void change(ChaosCluster chaosCluster, TimedSteps steps) throws Exception {
    List<NodeProcess> nodes = chaosCluster.cluster().nodes();
    MembershipDriver drill =
        new MembershipDriver(chaosCluster.cluster(), chaosCluster.client().admin(), TIMEOUT);
    // Without one, others would get the log from its beginning.
    steps.take(
        "the first snapshot", USUAL_WAIT, () -> awaitSnapshots(chaosCluster, nodes.subList(0, 1)));
    for (NodeProcess empty : nodes.subList(1, nodes.size())) {
      steps.take(empty + " comes in", JOINING_WAIT, () -> drill.add(empty));
    }
    drill.awaitVotes();
    requireAlive(nodes);
    for (NodeProcess node : nodes) {
      steps.take(node + " restarts", USUAL_WAIT, () -> drill.restart(node));
    }
    steps.take("each takes a snapshot", USUAL_WAIT, () -> awaitSnapshots(chaosCluster, nodes));
    Path store = nodes.get(0).data().resolve("store");
    steps.say(String.format(Locale.ROOT, "%s has %.2f GiB", store, lengthOf(store) / BYTES_IN_GIB));
  }

  private static void ask(ChaosCluster chaosCluster, TimedSteps steps) throws Exception {
    QuorumkeepAdmin admin = chaosCluster.client().admin();
    ListKeysRequest.Builder request =
        ListKeysRequest.newBuilder()
            .setParent(ClusterPopulator.NAMESPACE)
            .setPageSize(1_000)
            .setFilter("owner = \"nobody\"");
    steps.take(
        "look for keys by a filter",
        USUAL_WAIT,
        () ->
            ChaosInvariants.require(
                Pages.of(
                            token -> admin.listKeys(request.setPageToken(token).build()),
                            ListKeysResponse::getNextPageToken)
                        .mapToInt(ListKeysResponse::getKeysCount)
                        .sum()
                    == 0,
                "a filter finds keys that do not match"));
    steps.take(
        "ask who received a key",
        USUAL_WAIT,
        () ->
            ChaosInvariants.require(
                Scans.recipients(admin, ChaosCluster.KEY + "/versions/1", ScanProgress.NONE).size()
                    == 1,
                "the callers are not among the recipients"));
  }

  private static void restore(ChaosCluster chaosCluster, TimedSteps steps) throws Exception {
    LocalCluster cluster = chaosCluster.cluster();
    String backup = chaosCluster.directory().resolve(BACKUP).toString();
    String unlocked = chaosCluster.directory().resolve("unlocked").toString();
    String recoveryKey = cluster.recoveryKey().toString();
    steps.take(
        PeakMemoryTracker.BACKUP,
        USUAL_WAIT,
        () -> require(CommandRun.ofClient(cluster, CLIENT_ROOM, BACKUP, "create", "--to", backup)));
    require(
        CommandRun.ofClient(
            cluster, BACKUP, "unlock", backup, "--recovery-key", recoveryKey, "--out", unlocked));
    NodeProcess restored = cluster.successor("restored");
    String config = restored.config().toString();
    steps.take(
        "restore the backup",
        ANY_WAIT,
        () ->
            require(
                CommandRun.ofServer(
                    SERVER_ROOM,
                    "restore",
                    "--config",
                    config,
                    "--from",
                    backup,
                    "--key",
                    unlocked)));
    steps.take(
        "the restored node starts",
        ANY_WAIT,
        () -> {
          restored.start();
          LocalCluster.awaitReady(restored);
        });
    restored.stop();
  }

  /** One that ran out of memory has ended. */
  private static void requireAlive(List<NodeProcess> nodes) {
    nodes.forEach(node -> ChaosInvariants.require(node.isAlive(), node + " has died"));
  }

  private static void require(CommandRun run) {
    ChaosInvariants.require(run.exitCode() == 0, run.output());
  }

  /** One more caller, who does not rest, fills the log until then. */
  private static void awaitSnapshots(ChaosCluster chaosCluster, List<NodeProcess> nodes) {
    Map<NodeProcess, Long> before =
        nodes.stream().collect(Collectors.toMap(node -> node, LargeDatasetTrial::newestSnapshot));
    try (RetrievalLoad more =
        RetrievalLoad.start(List.of(chaosCluster.client()), List.of(ChaosCluster.KEY))) {
      Await.until(
          "each node takes a snapshot",
          TIMEOUT,
          () ->
              nodes.stream()
                  .allMatch(node -> newestSnapshot(node) > before.getOrDefault(node, 0L)));
      ChaosInvariants.require(
          more.refusals().isEmpty(), "a caller was refused: " + more.refusals());
    }
  }

  /** The entry at which it was taken; 0 if there is none, or if one is just removed. */
  private static long newestSnapshot(NodeProcess node) {
    try (Stream<Path> files = Files.walk(node.data().resolve("raft"), SNAPSHOT_DEPTH)) {
      return files
          .map(file -> SNAPSHOT.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .mapToLong(name -> Long.parseLong(name.group(1)))
          .max()
          .orElse(0);
    } catch (IOException | UncheckedIOException e) {
      return 0;
    }
  }

  private static long lengthOf(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot look at " + directory, e);
    }
  }
}
