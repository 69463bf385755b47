// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store.rocksdb;

import io.quorumkeep.node.state.store.StoreException;
import io.quorumkeep.raft.ReplicaFaultException;
import java.io.IOException;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Describes storage failures: what was being done, and what RocksDB or the system said. */
final class RocksFailures {
  private RocksFailures() {}

  static StoreException during(String action, RocksDBException e) {
    Status status = e.getStatus();
    String kind = status == null ? "" : status.getCode() + ": ";
    String message = "cannot " + action + ": " + kind + e.getMessage();
    return isCorruption(e) ? damaged(message, e) : new StoreException(message, e);
  }

  /** A failure whose cause is a {@link ReplicaFaultException}. */
  static StoreException damaged(String message) {
    return new StoreException(message, ReplicaFaultException.damaged(message));
  }

  static StoreException damaged(String message, Throwable cause) {
    return new StoreException(message, ReplicaFaultException.damaged(message, cause));
  }

  /** While it opens a database, RocksDB also reports I/O errors and newer formats as corruption. */
  static boolean isCorruption(RocksDBException e) {
    Status status = e.getStatus();
    if (status == null || status.getCode() != Status.Code.Corruption) {
      return false;
    }
    String text = String.valueOf(e.getMessage());
    return text.contains("No such file") || !(isIoError(e) || text.contains("unknown tag"));
  }

  static StoreException during(String action, IOException e) {
    return new StoreException(
        "cannot " + action + ": " + e.getClass().getSimpleName() + ": " + e.getMessage(), e);
  }

  static boolean isIoError(RocksDBException e) {
    Status status = e.getStatus();
    return (status != null && status.getCode() == Status.Code.IOError)
        || String.valueOf(e.getMessage()).contains("IO error");
  }
}
