// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

import java.time.Instant;
import java.util.Locale;

/** Something that happened, and that is stored forever. */
public interface DomainEvent {
  /** Log time. */
  Instant occurredAt();

  /**
   * What clients know this kind of event by, such as {@code ROTATION_TRIGGERED}. So the name of a
   * record that is an event never changes.
   */
  default String type() {
    return getClass().getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
  }
}
