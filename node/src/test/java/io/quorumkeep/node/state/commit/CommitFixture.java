// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.Entry;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.runtime.time.ManualScheduler;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A group commit, and a log and peers that do what the test says, on the thread of the test. */
public final class CommitFixture {
  public static final PeerId SELF = new PeerId("n1");
  public static final Principal CALLER = new Principal("spiffe://test/caller");
  static final int MAX_ENTRY_BYTES = 1 << 20;

  private static final long INCARNATION = 7;

  public final ManualScheduler scheduler = new ManualScheduler();
  public final Log log = new Log();
  public final Channel channel = new Channel();
  final BatchSettings settings;
  public final GroupCommit commit;
  @Nullable RequestFailure admission;
  boolean mayTellTime = true;
  Executor responder = Runnable::run;
  long throttledPeriods;
  private long requests;

  public CommitFixture(int maxCommands, int maxPending) {
    this(maxCommands, maxPending, Duration.ofMillis(50));
  }

  CommitFixture(int maxCommands, int maxPending, Duration maxDelay) {
    settings =
        new BatchSettings(
            maxCommands,
            MAX_ENTRY_BYTES,
            1,
            maxPending,
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            maxDelay);
    commit =
        new GroupCommit(
            SELF.value(),
            INCARNATION,
            settings,
            scheduler,
            task -> responder.execute(task),
            scheduler,
            () -> throttledPeriods,
            () -> admission,
            BatchObserver.NONE);
    commit.start(log, channel, () -> mayTellTime ? scheduler.now() : null);
  }

  /** Lets the node learn that its responses are fast, so that its batches are of full size. */
  CommitFixture warm() {
    var unused = submit(CALLER, 10, settings.maxPending() / 2);
    runFor(Duration.ofSeconds(1));

    log.entries.clear();
    return this;
  }

  /** Submits a request that is encoded in about so many bytes. */
  Told submit(Principal caller, int bytes) {
    Told told = new Told(command(caller, bytes));
    commit.submit(List.of(told));
    return told;
  }

  List<Told> submit(Principal caller, int bytes, int times) {
    List<Told> all = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      all.add(submit(caller, bytes));
    }
    return all;
  }

  Command command(Principal caller, int bytes) {
    return new Command(
        new Origin(caller, "127.0.0.1:1"),
        new RequestId(1, ++requests),
        1,
        new CommandBody.Request(3, new byte[bytes], Settled.NOTHING));
  }

  /** A batch as another node sends it. */
  ByteString batchOf(String node, int bytes) {
    return LogCodec.encodeBatch(new Batch(node, 1, ++requests, List.of(command(CALLER, bytes))));
  }

  /** For what the node asks for by itself. */
  public InternalCommands commands() {
    return new InternalCommands(
        RequestSubmitter.ofSelf(commit, scheduler, settings.requestTimeout()), CALLER, bytes -> {});
  }

  public void runFor(Duration time) {
    scheduler.runFor(time);
  }

  /** A caller, and what it was told. */
  class Told extends PendingRequest {
    int times;
    @Nullable CommandOutcome outcome;
    @Nullable RequestFailure failure;

    Told(Command command) {
      super(command, scheduler.nanos(), scheduler.nanos() + settings.requestTimeout().toNanos());
    }

    @Override
    protected void completed(CommandOutcome how) {
      times++;
      outcome = how;
    }

    @Override
    protected void failed(RequestFailure why) {
      times++;
      failure = why;
    }
  }

  public record Call(PeerId peer, ByteString batch, CompletableFuture<ByteString> answer) {}

  public static final class Channel implements PeerChannel {
    public final List<Call> calls = new ArrayList<>();

    @Override
    public CompletableFuture<ByteString> call(
        PeerId peer, String method, ByteString request, Duration timeout) {
      Call call = new Call(peer, request, new CompletableFuture<>());
      calls.add(call);
      return call.answer();
    }
  }

  /** Refuses what is too large as the real one does, by throwing. */
  public final class Log implements ReplicatedLog {
    final List<ByteString> entries = new ArrayList<>();
    public @Nullable PeerId leader = SELF;
    long term = 1;
    int announcements;

    /** Whether an entry is applied a millisecond after it was proposed; else it waits forever. */
    boolean applies = true;

    /** Thrown once instead of proposing. */
    @Nullable RuntimeException thrown;

    @Override
    public CompletableFuture<LogPosition> propose(ByteString entry) {
      RuntimeException failure = thrown;
      if (failure != null) {
        thrown = null;
        throw failure;
      }
      if (entry.size() > MAX_ENTRY_BYTES) {
        throw new IllegalArgumentException("an entry has at most " + MAX_ENTRY_BYTES + " bytes");
      }
      entries.add(entry);
      LogPosition position = new LogPosition(term, entries.size());
      CompletableFuture<LogPosition> answer = new CompletableFuture<>();
      if (applies) {
        scheduler.after(
            Duration.ofMillis(1),
            () -> {
              apply(LogCodec.decodeEntry(entry));
              answer.complete(position);
            });
      }
      return answer;
    }

    private void apply(Entry entry) {
      for (Batch batch : entry.batches()) {
        if (batch.node().equals(SELF.value())) {
          commit.applied(
              batch.number(),
              Collections.nCopies(batch.commands().size(), CommandOutcome.done(1, null)));
        }
      }
    }

    /** What all entries ask for, in order. */
    public List<CommandBody> bodies() {
      return IntStream.range(0, entries.size())
          .mapToObj(this::commandsOf)
          .flatMap(List::stream)
          .map(Command::body)
          .toList();
    }

    /** The commands of an entry, from the first. */
    List<Command> commandsOf(int entry) {
      return LogCodec.decodeEntry(entries.get(entry)).batches().stream()
          .flatMap(batch -> batch.commands().stream())
          .toList();
    }

    @Override
    public void announceCommit() {
      announcements++;
    }

    @Override
    public RaftStatus status() {
      return new RaftStatus(SELF, leader, term, 0, 0, List.of());
    }
  }
}
