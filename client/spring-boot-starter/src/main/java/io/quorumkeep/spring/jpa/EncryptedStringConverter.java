// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.spring.QuorumkeepProperties;
import org.hibernate.annotations.Mutability;
import org.hibernate.type.descriptor.java.Immutability;
import org.springframework.beans.factory.annotation.Autowired;

/** Encrypts a {@code String} attribute as UTF-8, with the key {@code quorumkeep.jpa.key}. */
@Mutability(Immutability.class)
public class EncryptedStringConverter extends EncryptingConverter<String> {
  @Autowired
  public EncryptedStringConverter(QuorumkeepClient client, QuorumkeepProperties properties) {
    this(configured(client, properties), "");
  }

  /** For AOT processing: see {@link EncryptingConverter#EncryptingConverter()}. */
  protected EncryptedStringConverter() {}

  /** For a subclass with its own key or associated data. */
  protected EncryptedStringConverter(Envelope envelope, String associatedData) {
    super(envelope, associatedData);
  }

  @Override
  protected final byte[] toBytes(String value) {
    return utf8(value);
  }

  static byte[] utf8(String value) {
    if (!UTF_8.newEncoder().canEncode(value)) {
      throw new IllegalArgumentException(
          "the value has an unpaired surrogate, which UTF-8 cannot store");
    }
    return value.getBytes(UTF_8);
  }

  @Override
  protected final String fromBytes(byte[] bytes) {
    return new String(bytes, UTF_8);
  }
}
