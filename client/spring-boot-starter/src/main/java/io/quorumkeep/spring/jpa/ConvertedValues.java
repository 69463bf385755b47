// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.envelope.Envelope;
import java.sql.Connection;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The values that an {@link EncryptingConverter} has stored. */
record ConvertedValues(EncryptingConverter<?> converter) implements StoredValues {
  @Override
  public Envelope envelope() {
    return converter.envelope();
  }

  @Override
  public byte[] associatedData() {
    return converter.associatedData();
  }

  @Override
  public boolean isBinary() {
    return true;
  }

  @Override
  public boolean isComparable() {
    return false;
  }

  @Override
  public byte[] envelopeIn(byte[] stored) {
    return EncryptingConverter.envelopeIn(stored);
  }

  @Override
  public String versionOf(byte[] stored) {
    return Envelope.keyVersion(envelopeIn(stored));
  }

  @Override
  public byte @Nullable [] rewrite(byte[] stored, String current, Connection connection) {
    if (versionOf(stored).equals(current)) {
      return null;
    }
    byte[] plaintext = envelope().decrypt(envelopeIn(stored), associatedData());
    try {
      return envelope().encrypt(plaintext, associatedData());
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }
}
