// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.material;

import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.state.commit.Pending;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.commit.Submissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Sends uses of keys through the log. Only when a quorum has made their audit records durable, and
 * this node has applied them, is anything done with a key.
 */
public final class Uses {
  private final Submissions submissions;
  private final Materials materials;

  public Uses(Submissions submissions, Materials materials) {
    this.submissions = submissions;
    this.materials = materials;
  }

  /** One use, with the id by which its caller finds it in the audit trail. */
  public record Item(CommandBody.Use use, RequestId requestId) {}

  /**
   * Sends the uses of one call, each with an outcome of its own.
   *
   * @param items at least one
   * @param receiver is told once, when all have their outcome, in their order
   */
  public void send(
      Origin origin, List<Item> items, Duration timeout, Consumer<List<UseResult>> receiver) {
    if (materials.isSealed()) {
      UseResult sealed = new UseResult.Failed(RequestFailure.SEALED);
      receiver.accept(items.stream().map(item -> sealed).toList());
      return;
    }
    Call call = new Call(items.size(), receiver);
    long now = submissions.nanos();
    long deadline = submissions.deadline(now, timeout);
    for (int i = 0; i < items.size(); i++) {
      Item item = items.get(i);
      Command command = new Command(origin, item.requestId(), 0, item.use());
      submissions.submit(new PendingUse(command, now, deadline, call, i));
    }
  }

  private static final class PendingUse extends Pending {
    private final Call call;
    private final int index;

    PendingUse(Command command, long now, long deadline, Call call, int index) {
      super(command, now, deadline);
      this.call = call;
      this.index = index;
    }

    @Override
    protected void completed(Outcome outcome) {
      call.end(index, resultOf(outcome));
    }

    @Override
    protected void failed(RequestFailure failure) {
      call.end(index, new UseResult.Failed(failure));
    }

    private static UseResult resultOf(Outcome outcome) {
      if (outcome.equals(Outcome.NOT_JUDGED)) {
        return new UseResult.Failed(RequestFailure.TOO_MUCH_CONTENTION);
      }
      Rejection rejection = outcome.rejection();
      KeyVersion version = outcome.version();
      if (rejection != null || version == null || !(outcome.resource() instanceof Key key)) {
        return rejection == null
            ? new UseResult.Failed(RequestFailure.OUTCOME_UNKNOWN)
            : new UseResult.Refused(rejection);
      }
      return new UseResult.Allowed(outcome.sequence(), key, version);
    }
  }

  /** A call whose uses end one by one. */
  private static final class Call {
    private final AtomicReferenceArray<UseResult> results;
    private final AtomicInteger missing;
    private final Consumer<List<UseResult>> receiver;

    Call(int size, Consumer<List<UseResult>> receiver) {
      this.results = new AtomicReferenceArray<>(size);
      this.missing = new AtomicInteger(size);
      this.receiver = receiver;
    }

    void end(int index, UseResult result) {
      results.set(index, result);
      if (missing.decrementAndGet() == 0) {
        receiver.accept(IntStream.range(0, results.length()).mapToObj(results::get).toList());
      }
    }
  }
}
