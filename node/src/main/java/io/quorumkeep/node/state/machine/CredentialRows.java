// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.credential.CredentialEvent;
import io.quorumkeep.node.state.store.KeyValueStore;
import java.time.Instant;

/** Applies the credential events of one log entry, and writes credentials and tokens. */
final class CredentialRows {

  private final WorkingState state;
  private final EventRows events;
  private final Instant now;

  CredentialRows(WorkingState state, EventRows events, Instant now) {
    this.state = state;
    this.events = events;
    this.now = now;
  }

  /** Folds an event about a credential, after so many others of the same command. */
  void evolve(long sequence, int ordinal, CredentialEvent event) {
    state.logins().evolve(event);
    events.add(sequence, ordinal, event);
  }

  void write(KeyValueStore.Batch batch) {
    state.logins().write(batch, now);
  }
}
