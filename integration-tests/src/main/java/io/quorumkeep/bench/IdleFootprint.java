// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What processes cost while nobody asks them anything: CPU time, and heap in use. */
final class IdleFootprint {
  private static final int SETTLE_SECONDS = 15;
  private static final int IDLE_SECONDS = 20;
  private static final double KIB_IN_MIB = 1024;

  /** A generation of the parallel collector in {@code GC.heap_info}. */
  private static final Pattern GENERATION =
      Pattern.compile("(PSYoungGen|ParOldGen) +total \\d+K, used (\\d+)K");

  private final Map<String, Long> processes;

  /** Of processes by name. */
  IdleFootprint(Map<String, Long> processes) {
    this.processes = processes;
  }

  /** Waits until what is left to do is done, and then measures; half a minute altogether. */
  String measure() throws InterruptedException {
    TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
    Map<String, Double> before = ProcFsStats.cpuSeconds(processes);
    TimeUnit.SECONDS.sleep(IDLE_SECONDS);
    Map<String, Double> after = ProcFsStats.cpuSeconds(processes);
    Map<String, String> each = new LinkedHashMap<>();
    for (Map.Entry<String, Long> process : processes.entrySet()) {
      String name = process.getKey();
      double percent =
          100 * (after.getOrDefault(name, 0.0) - before.getOrDefault(name, 0.0)) / IDLE_SECONDS;
      each.put(
          name,
          String.format(
              Locale.ROOT,
              "%.2f %% of a processor, %.0f MiB of heap after a collection",
              percent,
              heapMiB(process.getValue())));
    }
    return each.toString();
  }

  /** Heap in use right after a full collection. */
  private static double heapMiB(long pid) throws InterruptedException {
    var unused = Jcmd.ask(pid, "GC.run");
    Matcher generations = GENERATION.matcher(Jcmd.ask(pid, "GC.heap_info"));
    double used = 0;
    while (generations.find()) {
      used += Long.parseLong(generations.group(2)) / KIB_IN_MIB;
    }
    return used;
  }
}
