// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.envelope.Envelope;
import java.util.List;

/** The key that a column is written under, and the others that it may be read under. */
record Envelopes(Envelope writer, List<Envelope> others) {
  /** The writer refuses an envelope of an unknown key, and names both keys. */
  Envelope readerOf(byte[] envelope) {
    for (Envelope other : others) {
      if (!other.key().equals(writer.key())
          && Envelope.keyVersion(envelope).startsWith(other.key() + "/")) {
        return other;
      }
    }
    return writer;
  }

  byte[] decrypt(byte[] envelope, byte[] associatedData) {
    return readerOf(envelope).decrypt(envelope, associatedData);
  }

  /** The version that this client encrypts under. It fails without a lease to encrypt. */
  String protectingVersion() {
    return Envelope.keyVersion(writer.encrypt(new byte[0], new byte[0]));
  }

  /** Whether a failure is about one envelope or version, and not an outage. */
  static boolean isRefusal(QuorumkeepException failure) {
    return failure instanceof QuorumkeepException.InvalidRequest
        || failure instanceof QuorumkeepException.FailedPrecondition
        || failure instanceof QuorumkeepException.NotFound
        || failure instanceof QuorumkeepException.PermissionDenied;
  }
}
