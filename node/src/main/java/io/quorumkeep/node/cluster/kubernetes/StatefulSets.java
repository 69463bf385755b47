// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.kubernetes;

import io.quorumkeep.node.domain.member.Scale;
import io.quorumkeep.node.runtime.config.NodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** How many members there are to be, as the StatefulSets say whose pods they are. */
public final class StatefulSets implements Supplier<List<Scale>>, AutoCloseable {
  private final List<Series> all;

  private record Series(String name, boolean listeners, StatefulSetWatch watch) {}

  private StatefulSets(List<Series> all) {
    this.all = List.copyOf(all);
  }

  /**
   * Begins to ask, if the configuration names any.
   *
   * @param environment that of the process
   */
  public static StatefulSets of(NodeConfig.Kubernetes kubernetes, Map<String, String> environment) {
    List<Series> all = new ArrayList<>();
    if (kubernetes.statefulSet() != null) {
      all.add(series(kubernetes.statefulSet(), /* listeners= */ false, environment));
    }
    if (kubernetes.listeners() != null) {
      all.add(series(kubernetes.listeners(), /* listeners= */ true, environment));
    }
    return new StatefulSets(all);
  }

  private static Series series(String name, boolean listeners, Map<String, String> environment) {
    return new Series(
        name, listeners, StatefulSetWatch.start(name, environment, StatefulSetWatch.ACCOUNT));
  }

  @Override
  public List<Scale> get() {
    return all.stream()
        .map(each -> new Scale(each.name(), each.listeners(), each.watch().getAsInt()))
        .toList();
  }

  @Override
  public void close() {
    all.forEach(each -> each.watch().close());
  }
}
