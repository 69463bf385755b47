// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft;

import com.google.protobuf.ByteString;
import java.util.function.BiPredicate;

/** Reads back the entries that this member has applied. It never keeps them from being purged. */
@FunctionalInterface
public interface CommittedLog {
  /**
   * Visits the state machine's entries in order. It may block on the disk.
   *
   * @param after exclusive
   * @param last inclusive; must have been applied on this member
   * @param visitor returns false to stop
   * @return false if it came to an entry that this member no longer has
   */
  boolean scan(long after, long last, BiPredicate<LogPosition, ByteString> visitor);
}
