// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/**
 * For each recent term, which of its entries this member knows to be committed, and which process
 * proposed them. It outlives log compaction.
 *
 * <p>Two logs that contradict each other here have forked. Terms and indexes alone would not show
 * every fork: members that were rolled back can elect a second leader for the same term.
 */
public final class TermHistory {
  private static final int MAX_TERMS = 128;
  private static final int SPAN_BYTES = 4 * Long.BYTES;
  private static final long UNKNOWN = 0;

  private final NavigableMap<Long, Span> spans = new TreeMap<>();

  /**
   * Consecutive entries of one term.
   *
   * @param proposer from the random client ID of the leader's process; 0 if unknown
   */
  public record Span(long term, long first, long last, long proposer) {
    public static Span of(long term, long index) {
      return new Span(term, index, index, UNKNOWN);
    }

    public static Span of(LogEntryProto entry) {
      ByteBuffer client = entry.getStateMachineLogEntry().getClientId().asReadOnlyByteBuffer();
      long proposer = client.remaining() < Long.BYTES ? UNKNOWN : client.getLong();
      return new Span(entry.getTerm(), entry.getIndex(), entry.getIndex(), proposer);
    }

    /** Whether no log can hold both. */
    private boolean contradicts(Span other) {
      if (term == other.term) {
        return proposer != UNKNOWN && other.proposer != UNKNOWN && proposer != other.proposer;
      }
      return term < other.term ? last >= other.first : other.last >= first;
    }

    private Span merge(Span other) {
      return new Span(
          term,
          Math.min(first, other.first),
          Math.max(last, other.last),
          proposer == UNKNOWN ? other.proposer : proposer);
    }
  }

  public synchronized void record(Span committed) {
    spans.merge(committed.term(), committed, Span::merge);
    if (spans.size() > MAX_TERMS) {
      spans.pollFirstEntry();
    }
  }

  /** Returns committed entries that a log with {@code other} cannot have, or null. */
  public synchronized @Nullable Span conflictWith(Span other) {
    for (Span own : spans.descendingMap().values()) {
      if (own.contradicts(other)) {
        return own;
      }
      if (own.term() < other.term()) {
        break;
      }
    }
    return null;
  }

  synchronized byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(spans.size() * SPAN_BYTES);
    for (Span span : spans.values()) {
      out.putLong(span.term()).putLong(span.first()).putLong(span.last()).putLong(span.proposer());
    }
    return out.array();
  }

  static List<Span> decode(ByteBuffer in) {
    List<Span> decoded = new ArrayList<>();
    while (in.remaining() >= SPAN_BYTES && decoded.size() < MAX_TERMS) {
      decoded.add(new Span(in.getLong(), in.getLong(), in.getLong(), in.getLong()));
    }
    return decoded;
  }
}
