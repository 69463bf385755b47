// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares docs/reference/metrics.md with what a node shows. */
class MetricsPageTest {
  private static final Path PAGE =
      Path.of(System.getProperty("basedir", "."), "..", "docs", "reference/metrics.md");

  /** A row of a table: name, type, labels, meaning. */
  private static final Pattern ROW =
      Pattern.compile("\\| `([a-z0-9_]+)` \\| (\\w+) \\|([^|]*)\\| [^|]+ \\|");

  private static final Pattern LABEL = Pattern.compile("`([a-z_]+)`");

  /** The page leaves these to Micrometer's docs, but they are released and must not change. */
  private static final String STOCK_METRICS =
      """
      jvm_memory_used_after_last_gc_bytes gauge [area, id]
      jvm_memory_committed_bytes gauge [area, id]
      jvm_memory_max_bytes gauge [area, id]
      jvm_buffer_count_buffers gauge [id]
      jvm_buffer_memory_used_bytes gauge [id]
      jvm_buffer_total_capacity_bytes gauge [id]
      jvm_gc_pause_seconds summary [action, cause, gc]
      jvm_gc_concurrent_phase_time_seconds summary [action, cause, gc]
      jvm_gc_concurrent_phase_time_seconds_max gauge [action, cause, gc]
      jvm_gc_live_data_size_bytes gauge []
      jvm_gc_max_data_size_bytes gauge []
      jvm_gc_memory_allocated_bytes_total counter []
      jvm_gc_memory_promoted_bytes_total counter []
      jvm_threads_live_threads gauge []
      jvm_threads_daemon_threads gauge []
      jvm_threads_peak_threads gauge []
      jvm_threads_started_threads_total counter []
      jvm_threads_states_threads gauge [state]
      process_cpu_time_ns_total counter []
      process_uptime_seconds gauge []
      system_cpu_count gauge []
      system_cpu_usage gauge []
      system_load_average_1m gauge []
      """;

  @Test
  void givenLiveScrape_whenComparedWithThePage_thenNamesTypesAndLabelsAgree() throws Exception {
    Map<String, String> expected = readPage();
    STOCK_METRICS.lines().map(line -> line.split(" ", 2)).forEach(m -> expected.put(m[0], m[1]));
    Map<String, String> shown = new TreeMap<>();
    try (Metrics metrics = MetricsScrape.metrics()) {
      metrics.requests().finished("quorumkeep.v1.KeyService", "GetKey", Status.Code.OK, 1);
      for (MetricsScrape.Family family : MetricsScrape.of(metrics).families().values()) {
        shown.put(family.name(), family.type() + " " + family.labels());
      }
    }

    // GC metrics depend on the collector, and some appear only after the first collection.
    expected.keySet().removeIf(name -> name.startsWith("jvm_gc_") && !shown.containsKey(name));
    assertThat(shown).isEqualTo(expected);
  }

  private static Map<String, String> readPage() throws IOException {
    Map<String, String> rows = new TreeMap<>();
    for (String line : Files.readAllLines(PAGE)) {
      Matcher row = ROW.matcher(line);
      if (row.matches()) {
        TreeSet<String> labels = new TreeSet<>();
        LABEL.matcher(row.group(3)).results().forEach(label -> labels.add(label.group(1)));
        rows.put(row.group(1), row.group(2) + " " + labels);
      } else {
        assertThat(line).as("a row that is not understood").doesNotStartWith("| `");
      }
    }
    return rows;
  }
}
