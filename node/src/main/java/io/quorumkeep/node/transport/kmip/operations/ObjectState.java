// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;

/** KMIP's State. */
enum ObjectState {
  PRE_ACTIVE(1),
  ACTIVE(2),
  DEACTIVATED(3),
  COMPROMISED(4),
  DESTROYED(5),
  DESTROYED_COMPROMISED(6);

  private final int number;

  ObjectState(int number) {
    this.number = number;
  }

  boolean isDestroyed() {
    return this == DESTROYED || this == DESTROYED_COMPROMISED;
  }

  /** The refusal of something that an object cannot do in this state. */
  KmipException forbids(String what) {
    return isDestroyed()
        ? ResultReason.OBJECT_DESTROYED.because(
            "the object is destroyed, or scheduled for destruction")
        : ResultReason.WRONG_KEY_LIFECYCLE_STATE.because("the object is " + this + ", so " + what);
  }

  Ttlv encode() {
    return Ttlv.enumeration(Tag.STATE, number);
  }
}
