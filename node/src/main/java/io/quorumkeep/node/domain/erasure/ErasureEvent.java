// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.erasure;

import io.quorumkeep.node.domain.DomainEvent;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import java.time.Instant;
import java.util.List;

/** Something that happened in an erasure. Permanent, as all events. */
public sealed interface ErasureEvent extends DomainEvent {
  <R> R match(Cases<R> cases);

  /** The cluster began, with a secret for its first epoch. */
  record Founded(Instant occurredAt, String fingerprint) implements ErasureEvent {
    @Override
    public <R> R match(Cases<R> cases) {
      return cases.founded(this);
    }
  }

  record Started(
      Instant occurredAt, int toEpoch, String startedBy, String reason, List<String> members)
      implements ErasureEvent {
    public Started {
      members = List.copyOf(members);
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.started(this);
    }
  }

  record Offered(Instant occurredAt, EpochOffer offer) implements ErasureEvent {
    @Override
    public <R> R match(Cases<R> cases) {
      return cases.offered(this);
    }
  }

  record Held(Instant occurredAt, String member) implements ErasureEvent {
    @Override
    public <R> R match(Cases<R> cases) {
      return cases.held(this);
    }
  }

  /** From here on no material is taken that is not of this epoch. */
  record Turned(Instant occurredAt, int epoch) implements ErasureEvent {
    @Override
    public <R> R match(Cases<R> cases) {
      return cases.turned(this);
    }
  }

  /**
   * Materials were moved to another epoch. One event for many, because there is one for each
   * version of each key otherwise.
   */
  record Rewrapped(Instant occurredAt, List<Moved> materials) implements ErasureEvent {
    public Rewrapped {
      materials = List.copyOf(materials);
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.rewrapped(this);
    }
  }

  /** The material that a version has from now on. */
  record Moved(KeyName name, int version, WrappedMaterial material, boolean escrow) {
    public Moved(KeyName name, int version, WrappedMaterial material) {
      this(name, version, material, false);
    }
  }

  /**
   * No material is left in older epochs, and none can come.
   *
   * @param index of the log entry
   */
  record Emptied(Instant occurredAt, long index) implements ErasureEvent {
    @Override
    public <R> R match(Cases<R> cases) {
      return cases.emptied(this);
    }
  }

  record Attested(Attestation attestation) implements ErasureEvent {
    @Override
    public Instant occurredAt() {
      return attestation.attestedAt();
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.attested(this);
    }
  }

  /** The member has left the cluster, so nothing waits for it any more. It attests to nothing. */
  record Left(Instant occurredAt, String member) implements ErasureEvent {
    @Override
    public <R> R match(Cases<R> cases) {
      return cases.left(this);
    }
  }

  /** The member must attest too. */
  record Joined(Instant occurredAt, String member) implements ErasureEvent {
    @Override
    public <R> R match(Cases<R> cases) {
      return cases.joined(this);
    }
  }

  /** Nothing waits for this listener. The certificate names it as an exception. */
  record Skipped(Instant occurredAt, String member) implements ErasureEvent {
    @Override
    public <R> R match(Cases<R> cases) {
      return cases.skipped(this);
    }
  }

  /** Every member that was not skipped has forgotten the old epoch. */
  record Erased(ErasureCertificate certificate) implements ErasureEvent {
    @Override
    public Instant occurredAt() {
      return certificate.completedAt();
    }

    @Override
    public <R> R match(Cases<R> cases) {
      return cases.erased(this);
    }
  }

  /** One method for each event, so that a new event does not compile until every reader has it. */
  interface Cases<R> {
    R founded(Founded event);

    R started(Started event);

    R offered(Offered event);

    R held(Held event);

    R turned(Turned event);

    R rewrapped(Rewrapped event);

    R emptied(Emptied event);

    R attested(Attested event);

    R left(Left event);

    R joined(Joined event);

    R skipped(Skipped event);

    R erased(Erased event);
  }
}
