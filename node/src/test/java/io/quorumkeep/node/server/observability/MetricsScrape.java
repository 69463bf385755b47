// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.LoggerContext;
import io.quorumkeep.node.audit.checkpoint.RollbackDetector;
import io.quorumkeep.node.domain.checkpoint.KeptCheckpoint;
import io.quorumkeep.node.domain.erasure.EpochCounts;
import io.quorumkeep.node.domain.erasure.EpochOffer;
import io.quorumkeep.node.domain.erasure.ErasurePhase;
import io.quorumkeep.node.domain.erasure.ErasureRun;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.offsite.OffsiteRule;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.offsite.WaitingVersions;
import io.quorumkeep.node.runtime.time.ManualScheduler;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.tls.HandshakeCounts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A scrape, read by the rules of the Prometheus text format 0.0.4. Reading fails where a scraper
 * would: a malformed line, a sample outside its family, a family or series given twice.
 */
record MetricsScrape(Map<String, Family> families) {
  private static final Pattern SAMPLE =
      Pattern.compile(
          "([a-zA-Z_:][a-zA-Z0-9_:]*)(?:\\{(.*)\\})? (NaN|[+-]Inf|[-+]?[0-9.]+(?:E-?[0-9]+)?)");
  private static final Pattern LABEL =
      Pattern.compile("([a-zA-Z_][a-zA-Z0-9_]*)=\"((?:[^\"\\\\\n]|\\\\[\\\\\"n])*)\"(?:,|$)");

  /** Ends at 1,900,000,000, in March 2030. */
  private static final Path CERTIFICATE =
      Path.of(System.getProperty("basedir", "."), "src/test/resources/until-2030.pem");

  /** What one node's metrics show, all of it bound and nothing yet recorded. */
  static Metrics metrics() {
    Metrics metrics = new Metrics("1.2.3");
    PeerId node = new PeerId("node-1");
    metrics.watchRaft(() -> new RaftStatus(node, node, 7, 1_000_001, 1_000_000, List.of()));
    metrics.watchAudit(new InMemoryKeyValueStore(), ClusterFacts::none, 1, () -> 0);
    metrics.watchClock("node-2", () -> 0.5);
    metrics.watchErasure(MetricsScrape::erasure);
    metrics.watchDiskScrub(() -> Duration.ofSeconds(3));
    metrics.watchBatchDelay(() -> Duration.ofMillis(3));
    metrics.watchCpuWait(() -> Duration.ofMillis(3));
    metrics.watchRowScrub(() -> Duration.ofSeconds(3));
    metrics.watchOffsite(
        () -> new OffsiteRule(OffsiteState.NONE, WaitingVersions.of(List.of()), Instant.EPOCH),
        () -> Instant.EPOCH);
    metrics.watchExpiry(() -> 0);
    metrics.watchProduction(List::of);
    metrics.watchKmsSeal(() -> true);
    metrics.watchElection(Optional::empty);
    metrics.watchSoleSeed(Optional::empty);
    metrics.watchSeal(() -> true);
    metrics.watchHealing(false, List.of());
    metrics.watchCheckpoints(
        () -> KeptCheckpoint.NONE,
        new RollbackDetector(List.of(), 0, new InMemoryKeyValueStore(), new ManualScheduler()));
    metrics.watchIssuer("ci", () -> Duration.ofSeconds(7));
    metrics.watchBuild("node-2", () -> 5);
    metrics.watchLog(new LogGuard(new LoggerContext(), () -> 0));
    metrics.watchRecipients(List.of(CERTIFICATE));
    metrics.watchHandshakes("client", new HandshakeCounts());
    metrics.watchDisk(Path.of("."));
    metrics.watchDiskName("0123456789abcdef".repeat(2));
    return metrics;
  }

  /** An erasure that is yet to move 900 of 1,000 materials to epoch 4. */
  private static ErasureState erasure() {
    ErasureRun run =
        new ErasureRun(
            ErasurePhase.REWRAPPING,
            4,
            Instant.EPOCH,
            "",
            "",
            List.of("node-1", "node-2", "node-3"),
            new EpochOffer("0".repeat(64), "node-1"),
            List.of(),
            Instant.EPOCH,
            1_000,
            0,
            List.of(),
            List.of());
    return new ErasureState(
        4,
        new TreeMap<>(),
        EpochCounts.NONE.plus(3, 900).plus(4, 100),
        EpochCounts.NONE.plus(4, 100),
        run,
        0,
        null,
        0);
  }

  static MetricsScrape of(Metrics metrics) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      metrics.scrape(out);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return parse(out.toString(UTF_8));
  }

  static MetricsScrape parse(String text) {
    require(text.endsWith("\n"), "the last line has no end");
    Map<String, Family> families = new TreeMap<>();
    Family current = new Family("", "", "");
    String help = "";
    for (String line : text.lines().toList()) {
      if (line.startsWith("# HELP ")) {
        help = line;
      } else if (line.startsWith("# TYPE ")) {
        String[] words = line.split(" ", -1);
        require(words.length == 4, line);
        String prefix = "# HELP " + words[2] + " ";
        require(help.startsWith(prefix), "no help before " + line);
        current = new Family(words[2], words[3], help.substring(prefix.length()));
        require(families.put(words[2], current) == null, "twice: " + line);
      } else {
        current.add(line);
      }
    }
    return new MetricsScrape(families);
  }

  Family family(String name) {
    Family family = families.get(name);
    return Objects.requireNonNull(family, () -> "no " + name + " in " + families.keySet());
  }

  /** One metric and its samples, by the text before the value. */
  record Family(String name, String type, String help, Map<String, Double> samples) {
    Family(String name, String type, String help) {
      this(name, type, help, new LinkedHashMap<>());
    }

    private void add(String line) {
      Matcher sample = SAMPLE.matcher(line);
      require(sample.matches(), "malformed: " + line);
      require(suffixes().contains(sample.group(1)), line + " is not of " + name);
      String labels = sample.group(2) == null ? "" : sample.group(2);
      require(LABEL.matcher(labels).replaceAll("").isEmpty(), "malformed labels: " + line);
      double value = Double.parseDouble(sample.group(3).replace("Inf", "Infinity"));
      require(
          samples.put(sample.group(1) + "{" + labels + "}", value) == null,
          "series twice: " + line);
    }

    private List<String> suffixes() {
      return switch (type) {
        case "histogram" -> List.of(name + "_bucket", name + "_sum", name + "_count");
        case "summary" -> List.of(name, name + "_sum", name + "_count");
        default -> List.of(name);
      };
    }

    /** Names of the labels that tell its series apart. */
    TreeSet<String> labels() {
      TreeSet<String> names = new TreeSet<>();
      for (String series : samples.keySet()) {
        Matcher label =
            LABEL.matcher(series.substring(series.indexOf('{') + 1, series.length() - 1));
        while (label.find()) {
          names.add(label.group(1));
        }
      }
      names.remove("le");
      return names;
    }

    double value(String series) {
      Double value = samples.get(series);
      return Objects.requireNonNull(value, () -> "no " + series + " in " + samples.keySet());
    }

    /** The values of the buckets of each series, in the order given. */
    List<List<Double>> buckets() {
      Map<String, List<Double>> bySeries = new LinkedHashMap<>();
      samples.forEach((series, value) -> {
        if (series.startsWith(name + "_bucket")) {
          String rest = series.replaceAll("le=\"[^\"]*\"", "");
          bySeries.computeIfAbsent(rest, any -> new ArrayList<>()).add(value);
        }
      });
      return List.copyOf(bySeries.values());
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new AssertionError(otherwise);
    }
  }
}
