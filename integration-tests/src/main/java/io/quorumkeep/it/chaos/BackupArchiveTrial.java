// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import com.google.errorprone.annotations.FormatMethod;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.Folder;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.recovery.RecoveryKey;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.ContinuousBackup;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.LongAdder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** What a distant backup archive costs callers, and how long it takes to restore. */
@Command(
    name = "archive",
    mixinStandardHelpOptions = true,
    description = {
      "Measures an archive on a local S3 server behind a delay. Run deploy/bin/clients first.",
      "Uses must keep 90%% of their throughput, and the median create may take 300 ms longer."
    })
final class BackupArchiveTrial implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final double BYTES_IN_GIB = 1L << 30;
  private static final int CONCURRENCY = 256;
  private static final int CREATES = 41;
  private static final int WARM_UP_ROUNDS = 8;
  private static final int MAX_RATE = 10_000;

  @Parameters(
      paramLabel = "PART",
      defaultValue = "cost,restore",
      split = ",",
      description = "cost, restore, or both (the default).")
  private Set<Part> parts = EnumSet.noneOf(Part.class);

  @Option(
      names = "--rtt-ms",
      paramLabel = "N",
      description = "Round trip to the archive. Default: ${DEFAULT-VALUE}")
  private int roundTripMillis = 40;

  /** Rates vary by about 20% on a shared host, so it takes many pairs to detect a cost of 10%. */
  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Pairs of runs with and without the follower. Default: ${DEFAULT-VALUE}")
  private int rounds = 24;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "Length of each run. Default: ${DEFAULT-VALUE}")
  private int seconds = 5;

  @Option(
      names = "--gib",
      paramLabel = "N",
      description = "Size of the base backup. Default: ${DEFAULT-VALUE}")
  private double gib = 1;

  @Option(
      names = "--log-minutes",
      paramLabel = "N",
      description = "Length of the log after it. Default: ${DEFAULT-VALUE}")
  private int logMinutes = 60;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Key uses per second in that log. Default: ${DEFAULT-VALUE}")
  private int rate = 200;

  @Spec private CommandSpec spec = CommandSpec.create();

  private int createdKeys;

  /** What is measured. */
  enum Part {
    COST,
    RESTORE
  }

  @Override
  public Integer call() throws IOException {
    if (roundTripMillis < 0
        || rounds < 1
        || seconds < 1
        || gib <= 0
        || logMinutes < 1
        || rate < 1
        || rate > MAX_RATE) {
      throw new ParameterException(
          spec.commandLine(), "numbers must be positive, and --rate at most " + MAX_RATE);
    }
    Path directory = Files.createTempDirectory("quorumkeep-chaos-");
    try (LocalCluster three = cluster(directory.resolve("cost"), 3);
        LocalCluster one = cluster(directory.resolve("restore"), 1).openHttp();
        ThirdPartyClients user =
            new ThirdPartyClients(directory.resolve("s3"), one, one.nodes().get(0));
        SeaweedS3Server s3 = new SeaweedS3Server(user);
        DelayProxy link =
            new DelayProxy(
                URI.create(s3.environment().get("AWS_ENDPOINT_URL")).getPort(),
                Duration.ofMillis(roundTripMillis))) {
      Map<String, String> distant = new TreeMap<>(s3.environment());
      distant.put("AWS_ENDPOINT_URL", "http://127.0.0.1:" + link.port());
      boolean holds = !parts.contains(Part.COST) || measureCost(three, room(distant));
      if (parts.contains(Part.RESTORE)) {
        measureRestore(one, new BackupArchive(s3.folder("restore")), room(distant));
      }
      return holds ? 0 : 1;
    } finally {
      LocalCluster.delete(directory);
    }
  }

  private static LocalCluster cluster(Path directory, int nodes) {
    return LocalCluster.create(
        directory, new ClusterOptions(nodes, null, ClusterOptions.FULL_SPEED, Map.of()));
  }

  private static CommandRun.Room room(Map<String, String> environment) {
    List<String> flags = new ArrayList<>(ClusterOptions.FULL_SPEED);
    flags.addAll(NodeProcess.compileCommands());
    return new CommandRun.Room(flags, TIMEOUT, environment);
  }

  private static String location(String prefix) {
    return "s3://" + SeaweedS3Server.BUCKET + "/" + prefix;
  }

  private boolean measureCost(LocalCluster cluster, CommandRun.Room room) throws IOException {
    try (cluster;
        QuorumkeepClient client = cluster.start().client(LocalCluster.ADMIN, TIMEOUT)) {
      client.admin().createKey(CommonRequests.createKey(ChaosCluster.KEY));
      double local = medianCreateMillis(client, "without an archive");
      try (ContinuousBackup backup = new ContinuousBackup(cluster, location("cost"), room)) {
        backup.require(client.admin());
        double added = medianCreateMillis(client, "with the off-site policy") - local;
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
          var unused = usesPerSecond(client, backup, true);
        }
        double with = 0;
        double without = 0;
        // In the order ABBA, so that a drift favors neither.
        for (int run = 0; run < 2 * rounds; run++) {
          boolean follows = (run + 1) % 4 < 2;
          double uses = usesPerSecond(client, backup, follows);
          print("%.0f retrievals/s, follower %s", uses, follows ? "running" : "paused");
          with += follows ? uses : 0;
          without += follows ? 0 : uses;
        }
        print(
            "with %d ms to the archive: %.2f x the throughput, and %.0f ms more for a create",
            roundTripMillis, with / without, added);
        return with >= 0.9 * without && added <= 300;
      }
    }
  }

  private double medianCreateMillis(QuorumkeepClient client, String label) {
    double[] millis = new double[CREATES];
    for (int i = 0; i < CREATES; i++) {
      long start = System.nanoTime();
      create(client);
      millis[i] = 1_000 * secondsSince(start);
    }
    Arrays.sort(millis);
    print("create %s: p50 %.0f ms, max %.0f ms", label, millis[CREATES / 2], millis[CREATES - 1]);
    return millis[CREATES / 2];
  }

  private void create(QuorumkeepClient client) {
    client.admin().createKey(CommonRequests.createKey(ChaosCluster.KEY + ++createdKeys));
  }

  /** A run with the archiver ends with a create under load, so it pays for shipping its log. */
  private double usesPerSecond(QuorumkeepClient client, ContinuousBackup backup, boolean follows)
      throws IOException {
    create(client);
    backup.setPaused(!follows);
    LongAdder uses = new LongAdder();
    long start = System.nanoTime();
    BackgroundLoops callers =
        BackgroundLoops.start(
            CONCURRENCY,
            (thread, turn) -> {
              client.retrieve(ChaosCluster.KEY).close();
              uses.increment();
            });
    try {
      Await.pause(Duration.ofSeconds(seconds));
      if (follows) {
        create(client);
      }
      return uses.sum() / secondsSince(start);
    } finally {
      callers.stop();
      backup.setPaused(false);
    }
  }

  private void measureRestore(LocalCluster cluster, BackupArchive archive, CommandRun.Room room)
      throws IOException {
    long bytes = (long) (gib * BYTES_IN_GIB);
    long keys = ClusterPopulator.fewestKeys(bytes);
    try (QuorumkeepClient client = cluster.start().client(LocalCluster.ADMIN, TIMEOUT)) {
      long start = System.nanoTime();
      new ClusterPopulator(client, keys, bytes).createKeys();
      try (ContinuousBackup backup = new ContinuousBackup(cluster, location("restore"), room)) {
        backup.require(client.admin());
        backup.kill();
        cluster.nodes().forEach(NodeProcess::kill);
        cluster.nodes().forEach(NodeProcess::loseDisk);
        RecoveryKey key = RecoveryKey.read(cluster.recoveryKey(), Optional.empty());
        long last =
            new GeneratedLog(archive, keys, rate).append(Duration.ofMinutes(logMinutes), key);
        Folder base =
            archive.base(archive.requireHead().catalog().newestBase().orElseThrow()).folder();
        print(
            "prepared in %.0f s: %d keys in a base of %.2f GiB, and %d min of log at %d uses/s",
            secondsSince(start),
            keys,
            base.size(BackupFiles.STATE) / BYTES_IN_GIB,
            logMinutes,
            rate);
        restore(cluster, backup, last);
      }
    }
  }

  private void restore(LocalCluster cluster, ContinuousBackup backup, long last)
      throws IOException {
    NodeProcess restored = cluster.successor("restored");
    long start = System.nanoTime();
    backup.restore(restored);
    print("unlocked and restored in %.1f s", secondsSince(start));
    restored.start();
    LocalCluster.awaitReady(restored);
    print("ready after %.1f s in all", secondsSince(start));
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, restored.clientAddress())) {
      var record =
          client
              .withDeadline(TIMEOUT)
              .admin()
              .listAuditRecords(ListAuditRecordsRequest.newBuilder().setFromSequence(last).build())
              .getRecords(0);
      ChaosInvariants.require(
          record.getResource().startsWith(ClusterPopulator.NAMESPACE)
              && record.getReason().isEmpty(),
          "the last generated use was not replayed: " + record);
    }
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  @FormatMethod
  private void print(String format, Object... values) {
    spec.commandLine().getOut().println(String.format(Locale.ROOT, format, values));
  }
}
