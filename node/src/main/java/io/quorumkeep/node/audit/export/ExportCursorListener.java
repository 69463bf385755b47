// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

/**
 * Learns how far the sink has come, so that the cluster knows what it may forget. Lagging behind is
 * harmless, and so is losing a call: it is made again until the store shows its effect.
 */
@FunctionalInterface
public interface ExportCursorListener {
  /** All records up to {@code sequence} are durable in the sink. Must not block. */
  void advance(long sequence);
}
