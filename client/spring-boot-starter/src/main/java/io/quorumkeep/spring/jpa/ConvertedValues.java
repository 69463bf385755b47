// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.envelope.Envelope;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The values that an {@link EncryptingConverter} has stored. */
record ConvertedValues(EncryptingConverter<?> converter) implements StoredValues {
  @Override
  public Envelopes envelopes() {
    return converter.envelopes();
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
  public boolean isAlike(@Nullable StoredValues other) {
    return other instanceof ConvertedValues converted
        && (converter.getClass() == converted.converter.getClass()
            || (Arrays.equals(associatedData(), other.associatedData())
                && envelopes().writer().key().equals(other.envelopes().writer().key())));
  }

  @Override
  public byte[] envelopeIn(byte[] stored) {
    return EncryptingConverter.envelopeIn(stored);
  }

  @Override
  public String versionOf(byte[] stored, KeyView view) {
    return Envelope.keyVersion(envelopeIn(stored));
  }

  @Override
  public boolean verify(byte[] stored, KeyView view) {
    Arrays.fill(envelopes().decrypt(envelopeIn(stored), associatedData()), (byte) 0);
    return true;
  }

  @Override
  public byte[] rewrite(byte[] stored, KeyView view) {
    byte[] plaintext = envelopes().decrypt(envelopeIn(stored), associatedData());
    try {
      return envelopes().writer().encrypt(plaintext, associatedData());
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }
}
