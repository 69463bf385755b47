// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

/** Learns what a publisher does, for metrics and health. Must not block or throw. */
public interface PublisherListener {
  /** {@code records} more are in the sink, the last of them {@code sequence}. */
  void published(int records, long sequence);

  /** An attempt failed, the {@code attempt}-th in a row; there will be another soon. */
  void failed(SinkException failure, int attempt);

  /** The publisher cannot go on until somebody acts. It looks again from time to time. */
  void halted(RuntimeException cause);

  /** Nothing is left to do here: the sink has every record, or another node publishes. */
  void settled();
}
