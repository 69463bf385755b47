// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.production;

import org.jspecify.annotations.Nullable;

/**
 * One result of the production check.
 *
 * @param subject the grant, namespace or certificate that it is about; empty for the whole cluster
 * @param acceptance null unless the state is {@link State#ACCEPTED}
 */
public record Finding(
    Safeguard safeguard,
    String subject,
    State state,
    String text,
    @Nullable GapAcceptance acceptance) {
  /** Whether the safeguard is in place. */
  public enum State {
    OK,
    GAP,
    ACCEPTED,
    UNKNOWN
  }

  static Finding of(Safeguard safeguard, boolean isInPlace, String text) {
    return new Finding(safeguard, "", isInPlace ? State.OK : State.GAP, text, null);
  }

  static Finding gap(Safeguard safeguard, String subject, String text) {
    return new Finding(safeguard, subject, State.GAP, text, null);
  }

  static Finding unknown(Safeguard safeguard, String text) {
    return new Finding(safeguard, "", State.UNKNOWN, text, null);
  }

  /** What an acceptance names. One for a grant does not cover the next grant. */
  public String id() {
    return subject.isEmpty() ? safeguard.id() : safeguard.id() + ":" + subject;
  }

  Finding acceptedBy(@Nullable GapAcceptance accepted) {
    return state == State.GAP && accepted != null
        ? new Finding(safeguard, subject, State.ACCEPTED, text, accepted)
        : this;
  }
}
