// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.DoubleSummaryStatistics;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/** One run, as it is printed. */
record BenchResult(
    String workload,
    CallMode shape,
    int concurrency,
    LoadGenerator.Measured measured,
    double recordsPerEntry,
    ResourceUsage spent,
    LoadTarget target,
    Counts counts) {
  /**
   * All of a run, with its warm-up.
   *
   * @param refused because the nodes had too much to do
   * @param audited the audit records that the cluster made meanwhile, or -1 if it makes none
   * @param unpublished those that were not known to be in the topic or file at the end
   */
  record Counts(long answers, long refused, long failures, long audited, long unpublished) {}

  private static final double MICROSECOND = 1_000;
  private static final String ROW = "%-21s %-8s %6s %10s %8s %8s %9s %9s %9s %9s  %s";

  static String header() {
    return String.format(
        Locale.ROOT,
        ROW,
        "workload",
        "shape",
        "conc",
        "ops/s",
        "p50 us",
        "p99 us",
        "p99.9 us",
        "entries/s",
        "rec/entry",
        "cpu us/op",
        "cpu %");
  }

  double opsPerSecond() {
    return measured.answers() / measured.seconds();
  }

  private double entriesPerSecond() {
    // The items of a call may share a record.
    double recordsPerSecond = opsPerSecond() * counts.audited() / counts.answers();
    return recordsPerEntry == 0 ? 0 : recordsPerSecond / recordsPerEntry;
  }

  /** The CPU time that one operation took, of the nodes and of the load together. */
  double cpuMicros() {
    return spent.allCpuSeconds() * 1e6 / measured.answers();
  }

  /** The same without the load. */
  double serverCpuMicros() {
    return spent.serverCpuSeconds() * 1e6 / measured.answers();
  }

  /** The CPU time of the busiest server, divided by the mean of the others. */
  double busiestToOthers() {
    DoubleSummaryStatistics each =
        target.processes().keySet().stream()
            .mapToDouble(name -> spent.cpuSeconds().getOrDefault(name, 0.0))
            .summaryStatistics();
    return each.getMax() * (each.getCount() - 1) / (each.getSum() - each.getMax());
  }

  private long cpuPercent(double seconds) {
    return Math.round(100 * seconds / measured.seconds());
  }

  String row() {
    StringBuilder cpu = new StringBuilder();
    spent
        .cpuSeconds()
        .forEach((name, seconds) -> cpu.append(name + "=" + cpuPercent(seconds) + " "));
    return String.format(
        Locale.ROOT,
        ROW,
        workload,
        shape.label(),
        concurrency,
        String.format(Locale.ROOT, "%.0f", opsPerSecond()),
        micros(50),
        micros(99),
        micros(99.9),
        String.format(Locale.ROOT, "%.0f", entriesPerSecond()),
        String.format(Locale.ROOT, "%.1f", recordsPerEntry),
        String.format(Locale.ROOT, "%.1f", cpuMicros()),
        cpu.toString().trim());
  }

  String json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("workload", workload);
    json.put("shape", shape.label());
    json.put("concurrency", concurrency);
    json.put("ops_per_s", Math.round(opsPerSecond()));
    json.put("p50_us", micros(50));
    json.put("p99_us", micros(99));
    json.put("p999_us", micros(99.9));
    json.put("cpu_us_per_op", Math.round(cpuMicros() * 10) / 10.0);
    json.put("entries_per_s", Math.round(entriesPerSecond()));
    json.put("records_per_entry", Math.round(recordsPerEntry * 10) / 10.0);
    ObjectNode cpu = json.putObject("cpu_pct");
    ObjectNode each = json.putObject("cpu_us_per_op_by_process");
    spent
        .cpuSeconds()
        .forEach((name, seconds) -> {
          cpu.put(name, cpuPercent(seconds));
          each.put(name, Math.round(seconds * 1e7 / measured.answers()) / 10.0);
        });
    json.put("gc_ms_per_s", Math.round(spent.collectorSeconds() * 1e3 / measured.seconds()));
    ObjectNode stored = json.putObject("stored_bytes_per_op");
    spent
        .storedBytes()
        .forEach((kind, bytes) -> stored.put(kind, bytes / Math.max(1, measured.answers())));
    json.put("nodes", target.nodes());
    json.put("fsync", target.protection().fsync());
    json.put("tls", target.protection().tls());
    json.put("peer_tls", target.protection().peerTls());
    json.put("answers", counts.answers());
    json.put("refused", counts.refused());
    json.put("audited_records", counts.audited());
    json.put("unpublished_records", counts.unpublished());
    return json.toString();
  }

  long micros(double percentile) {
    Histogram latency = measured.latency();
    return Math.round(latency.getValueAtPercentile(percentile) / MICROSECOND);
  }
}
