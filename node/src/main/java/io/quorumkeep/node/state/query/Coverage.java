// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The period that an answer covers.
 *
 * @param heldSince set if the question reaches back further than what the node knows
 * @param gaps sentences about what the answer may lack
 */
public record Coverage(Instant start, Instant end, @Nullable Instant heldSince, List<String> gaps) {
  public static String beginsLate(Instant start) {
    return "The cluster knows nothing from before "
        + start
        + ". Older records are in the audit topic or files.";
  }

  /** A restore brings back no record from after its backup. */
  public static List<String> ofRestores(RowReader rows, Instant start, Instant end) {
    return ofRestores(rows, 0, start, end);
  }

  /** The same for the restores that follow a record. */
  static List<String> ofRestores(RowReader rows, long sequence, Instant start, Instant end) {
    return new StateReader(rows)
        .ancestors().restores().stream()
            .filter(each -> sequence == 0 || each.sequence() > sequence)
            .filter(each -> !each.restoredAt().isBefore(start) && each.stateAt().isBefore(end))
            .map(each ->
                "The cluster was restored, and has no record of what happened from "
                    + each.stateAt()
                    + " to "
                    + each.restoredAt()
                    + ". Search the audit topic or files of "
                    + each.formerClusterId()
                    + ".")
            .toList();
  }
}
