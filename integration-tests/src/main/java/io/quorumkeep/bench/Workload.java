// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.List;
import java.util.Locale;

/** The operation that a benchmark measures. */
enum Workload {
  /** The same messages over the same TLS, answered without the log: what this machine can do. */
  ECHO,
  RETRIEVE,
  /** Of one key with very many versions: the current one and any other by its number, in turn. */
  RETRIEVE_VERSIONS,
  /** RETRIEVE, while very many other keys are rotated because all of them are due at once. */
  RETRIEVE_DUE,
  /** Of any of very many keys, each with a deadline; RETRIEVE of a few is measured before. */
  RETRIEVE_MANY,
  /** RETRIEVE, while an erasure moves very many keys to the next epoch. */
  RETRIEVE_ERASE,
  /** RETRIEVE at once after all nodes have started again; RETRIEVE is measured before. */
  RETRIEVE_RESTART,
  /** RETRIEVE at half the full rate, while the nodes restart one after the other. */
  RETRIEVE_ROLLING,
  CREATE,
  /** One create to nineteen retrievals. */
  MIXED,
  /** etcd's linearizable read. */
  ETCD_GET,
  ETCD_PUT;

  boolean isEtcd() {
    return this == ETCD_GET || this == ETCD_PUT;
  }

  /** Whether keys are retrieved, in any shape. */
  boolean isRetrieval() {
    return this == RETRIEVE
        || this == RETRIEVE_VERSIONS
        || this == RETRIEVE_DUE
        || this == RETRIEVE_MANY
        || this == RETRIEVE_ERASE;
  }

  /** What it is compared with. */
  Workload ofEtcd() {
    return this == CREATE ? ETCD_PUT : ETCD_GET;
  }

  /** The wanted shapes that it has; unary if it has none of them. */
  List<CallMode> shapesAmong(List<CallMode> wanted) {
    List<CallMode> shapes =
        wanted.stream().filter(shape -> isRetrieval() || shape.ofPeer() == CallMode.UNARY).toList();
    return shapes.isEmpty() ? List.of(CallMode.UNARY) : shapes;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static Workload of(String label) {
    for (Workload workload : values()) {
      if (workload.label().equals(label)) {
        return workload;
      }
    }
    throw new IllegalArgumentException("there is no workload " + label + ": see --help");
  }
}
