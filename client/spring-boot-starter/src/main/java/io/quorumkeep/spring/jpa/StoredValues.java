// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.client.envelope.Envelope;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The values of an encrypted column as the database has them. Text is handled as UTF-8. */
interface StoredValues {
  Envelope envelope();

  byte[] associatedData();

  boolean isBinary();

  /** Whether equal values are always stored as equal bytes. */
  boolean isComparable();

  /** The envelope in a value; null if it is plaintext, or encrypted deterministically. */
  byte @Nullable [] envelopeIn(byte[] stored);

  /** The key version that a value needs; null if it is plaintext. */
  @Nullable String versionOf(byte[] stored);

  /** The value under the {@code current} version; null if it needs no change. */
  byte @Nullable [] rewrite(byte[] stored, String current, Connection connection)
      throws SQLException;

  default byte @Nullable [] read(ResultSet row, int index) throws SQLException {
    if (isBinary()) {
      return row.getBytes(index);
    }
    String text = row.getString(index);
    return text == null ? null : text.getBytes(UTF_8);
  }

  default void bind(PreparedStatement statement, int index, byte[] stored) throws SQLException {
    if (isBinary()) {
      statement.setBytes(index, stored);
    } else {
      statement.setString(index, new String(stored, UTF_8));
    }
  }
}
