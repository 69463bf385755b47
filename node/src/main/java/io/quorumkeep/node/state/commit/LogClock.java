// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Tells a leader the time for its next entry, from which log time follows. */
@FunctionalInterface
public interface LogClock {
  /** The time, or null while this node must not say what time it is: then it proposes nothing. */
  @Nullable Instant stamp();
}
