// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ratis.storage.TermHistory.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * Stops this member before it follows a leader that lacks entries committed here. Raft rules that
 * out, unless a member voted with an old copy of its disk.
 *
 * <p>A leader attaches its {@link TermHistory} to its first appends and to a snapshot, in a
 * protobuf field that Ratis and older builds skip. A marker file keeps the member stopped.
 */
public final class LostEntriesGuard {
  public static final String MARKER = "holds-lost-entries";
  private static final int FIELD = 1000;

  private final Path marker;
  private final TermHistory terms;
  private final LongSupplier currentTerm;
  private final HaltPolicy haltPolicy;
  private final AtomicBoolean stopped = new AtomicBoolean();

  public LostEntriesGuard(
      Path directory, TermHistory terms, LongSupplier currentTerm, HaltPolicy haltPolicy) {
    this.marker = directory.resolve(MARKER);
    this.terms = terms;
    this.currentTerm = currentTerm;
    this.haltPolicy = haltPolicy;
  }

  /** Throws the fault again if an earlier run found it. */
  public static void requireNoMarker(Path directory) throws IOException {
    Path marker = directory.resolve(MARKER);
    if (Files.exists(marker)) {
      throw fault(Files.readString(marker, ISO_8859_1));
    }
  }

  /** What a leader adds to a request. */
  public static UnknownFieldSet attachment(TermHistory terms) {
    return UnknownFieldSet.newBuilder()
        .addField(
            FIELD,
            UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFrom(terms.encode()))
                .build())
        .build();
  }

  /** Reads an {@link #attachment}; empty if a request has none. */
  public static List<Span> attached(UnknownFieldSet fields) {
    return fields.getField(FIELD).getLengthDelimitedList().stream()
        .flatMap(history -> TermHistory.decode(history.asReadOnlyByteBuffer()).stream())
        .toList();
  }

  /** Whether Ratis may see a message. After the first conflict it sees none. */
  public boolean admits(PeerId sender, Object message) {
    if (message instanceof AppendEntriesRequestProto append) {
      checkAttachment(sender, append.getUnknownFields());
      if (append.hasPreviousLog()) {
        checkEntry(sender, append.getLeaderTerm(), spanOf(append.getPreviousLog()));
      }
      for (LogEntryProto entry : append.getEntriesList()) {
        checkEntry(sender, append.getLeaderTerm(), Span.of(entry));
      }
    } else if (message instanceof InstallSnapshotRequestProto install
        && install.hasSnapshotChunk()) {
      checkAttachment(sender, install.getUnknownFields());
      checkEntry(
          sender, install.getLeaderTerm(), spanOf(install.getSnapshotChunk().getTermIndex()));
    }
    return !stopped.get();
  }

  /** Both sides committed these entries, so the term of the sender does not matter. */
  private void checkAttachment(PeerId leader, UnknownFieldSet fields) {
    for (Span span : attached(fields)) {
      Span lost = terms.conflictWith(span);
      if (lost != null) {
        stop(leader, lost);
      }
    }
  }

  /** A deposed leader may well have entries that were overwritten. */
  private void checkEntry(PeerId leader, long leaderTerm, Span entry) {
    Span lost = terms.conflictWith(entry);
    if (lost != null && leaderTerm >= currentTerm.getAsLong()) {
      stop(leader, lost);
    }
  }

  private void stop(PeerId leader, Span lost) {
    if (!stopped.compareAndSet(false, true)) {
      return;
    }
    String message =
        "the leader "
            + leader
            + " lacks committed entries that this node has, such as entry "
            + lost.last()
            + " of term "
            + lost.term();
    ReplicaFaultException fault = fault(message);
    try {
      Fsync.replace(marker, message.getBytes(ISO_8859_1));
    } catch (IOException e) {
      fault.addSuppressed(e);
    }
    haltPolicy.halt("following the leader", fault);
  }

  private static Span spanOf(TermIndexProto position) {
    return Span.of(position.getTerm(), position.getIndex());
  }

  private static ReplicaFaultException fault(String message) {
    return new ReplicaFaultException(ReplicaFaultException.Kind.HOLDS_LOST_ENTRIES, message);
  }
}
