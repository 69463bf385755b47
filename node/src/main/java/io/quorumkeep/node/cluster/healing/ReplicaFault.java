// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.healing;

import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.keys.seal.EpochFileException;
import io.quorumkeep.raft.ReplicaFaultException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Why a replica was fenced.
 *
 * @param detail one bounded line of ASCII, because it goes into files, peer calls and audit records
 */
public record ReplicaFault(Kind kind, Instant detectedAt, String detail) {
  private static final int MAX_DETAIL_CHARS = 700;

  /** The names are stored on disk and in audit records. */
  public enum Kind {
    DAMAGED("its data is corrupt"),
    DIVERGED("its state has diverged"),
    HOLDS_LOST_ENTRIES("it holds entries that the other members lost"),
    APPLY_FAILED("it cannot apply the log"),
    EPOCH_FILE_DAMAGED("its epoch file is corrupt");

    private final String summary;

    Kind(String summary) {
      this.summary = summary;
    }

    /**
     * Whether every start detects this fault again. Such a fault is not persisted: a bug may fail
     * the same entry on all nodes, and they must then start with the fixed build.
     */
    public boolean recursAtStartup() {
      return this == APPLY_FAILED || this == EPOCH_FILE_DAMAGED;
    }
  }

  public ReplicaFault {
    detail = oneLine(detail);
  }

  /** Classifies a failure. Returns null if it says nothing about the data, as an I/O error does. */
  public static @Nullable ReplicaFault of(Throwable failure, Instant now) {
    ReplicaFaultException fault = ReplicaFaultException.find(failure);
    if (fault != null) {
      Kind kind =
          switch (fault.kind()) {
            case DAMAGED -> Kind.DAMAGED;
            case DIVERGED -> Kind.DIVERGED;
            case HOLDS_LOST_ENTRIES -> Kind.HOLDS_LOST_ENTRIES;
          };
      return new ReplicaFault(kind, now, String.valueOf(fault.getMessage()));
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CorruptLogException) {
        return new ReplicaFault(Kind.APPLY_FAILED, now, String.valueOf(cause.getMessage()));
      }
      if (cause instanceof EpochFileException.Corrupt) {
        return new ReplicaFault(Kind.EPOCH_FILE_DAMAGED, now, String.valueOf(cause.getMessage()));
      }
    }
    return null;
  }

  public ReplicaFault withKind(Kind other) {
    return new ReplicaFault(other, detectedAt, detail);
  }

  /** Completes the sentence "this node is fenced because ...". */
  public String description() {
    return kind.summary + " (" + detail + ")";
  }

  static String oneLine(String text) {
    return text.substring(0, Math.min(text.length(), MAX_DETAIL_CHARS)).replaceAll("[^ -~]", "?");
  }
}
