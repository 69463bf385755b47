// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query.history;

import java.time.Instant;

/** A point in the past, as a caller specifies it. */
public sealed interface PointInTime {
  /** After everything whose log time is not later. */
  record AtTime(Instant time) implements PointInTime {}

  /** After the request whose audit record has this sequence, from 1. */
  record AtSequence(long sequence) implements PointInTime {}
}
