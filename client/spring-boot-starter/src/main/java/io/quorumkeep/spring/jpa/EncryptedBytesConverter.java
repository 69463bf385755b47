// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.spring.QuorumkeepProperties;
import org.springframework.beans.factory.annotation.Autowired;

/** Encrypts a {@code byte[]} attribute with the key {@code quorumkeep.jpa.key}. */
public class EncryptedBytesConverter extends EncryptingConverter<byte[]> {
  @Autowired
  public EncryptedBytesConverter(QuorumkeepClient client, QuorumkeepProperties properties) {
    this(configured(client, properties), "");
  }

  /** For AOT processing: see {@link EncryptingConverter#EncryptingConverter()}. */
  protected EncryptedBytesConverter() {}

  /** For a subclass with its own key or associated data. */
  protected EncryptedBytesConverter(Envelope envelope, String associatedData) {
    super(envelope, associatedData);
  }

  @Override
  protected final byte[] toBytes(byte[] value) {
    return value.clone();
  }

  @Override
  protected final byte[] fromBytes(byte[] bytes) {
    return bytes.clone();
  }
}
