// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The machine resources that a run used.
 *
 * @param cpuSeconds CPU time of each process, and of the load
 * @param collectorSeconds how long the JVMs of all nodes stood still to collect garbage
 * @param storedBytes how much more the nodes hold on disk, for each kind of files
 */
record ResourceUsage(
    Map<String, Double> cpuSeconds, double collectorSeconds, Map<String, Long> storedBytes) {
  private static final String LOAD = "load";

  /** Since the processes started. */
  static ResourceUsage soFar(LoadTarget target) {
    Map<String, Long> processes = target.processes();
    Map<String, Long> all = new LinkedHashMap<>(processes);
    all.put(LOAD, ProcessHandle.current().pid());
    return new ResourceUsage(
        ProcFsStats.cpuSeconds(all), target.collectorSeconds(), target.storedBytes());
  }

  /** Since a moment before. */
  ResourceUsage since(ResourceUsage before) {
    Map<String, Double> cpu = new LinkedHashMap<>(cpuSeconds);
    cpu.replaceAll((name, used) -> used - before.cpuSeconds.getOrDefault(name, 0.0));
    Map<String, Long> stored = new LinkedHashMap<>(storedBytes);
    stored.replaceAll((kind, bytes) -> bytes - before.storedBytes.getOrDefault(kind, 0L));
    return new ResourceUsage(cpu, collectorSeconds - before.collectorSeconds, stored);
  }

  double serverCpuSeconds() {
    return allCpuSeconds() - cpuSeconds.getOrDefault(LOAD, 0.0);
  }

  double allCpuSeconds() {
    return cpuSeconds.values().stream().mapToDouble(Double::doubleValue).sum();
  }
}
