// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandBody;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What the log holds, as its messages have it: a batch names each origin once. */
final class LogMessages {
  private LogMessages() {}

  record Entry(Instant proposedAt, List<Batch> batches) {
    io.quorumkeep.node.domain.batch.Entry toDomain() {
      List<io.quorumkeep.node.domain.batch.Batch> all = new ArrayList<>(batches.size());
      for (Batch batch : batches) {
        all.add(batch.toDomain());
      }
      return new io.quorumkeep.node.domain.batch.Entry(proposedAt, all);
    }
  }

  record Batch(
      String node,
      long incarnation,
      long number,
      long settledBelow,
      List<Origin> origins,
      List<Command> commands) {
    io.quorumkeep.node.domain.batch.Batch toDomain() {
      List<io.quorumkeep.node.domain.batch.Command> all = new ArrayList<>(commands.size());
      for (Command command : commands) {
        all.add(command.toDomain(origins));
      }
      return new io.quorumkeep.node.domain.batch.Batch(
          node, incarnation, number, settledBelow, all);
    }
  }

  /**
   * A command.
   *
   * @param origin the position of who asks in the batch
   * @param idHigh the first half of the request id
   * @param idLow the second half
   */
  record Command(int origin, long idHigh, long idLow, long requestHash, CommandBody body) {
    private io.quorumkeep.node.domain.batch.Command toDomain(List<Origin> origins) {
      if (origin < 0 || origin >= origins.size()) {
        throw new CorruptLogException("a command refers to a missing origin");
      }
      return new io.quorumkeep.node.domain.batch.Command(
          origins.get(origin), new RequestId(idHigh, idLow), requestHash, body);
    }
  }
}
