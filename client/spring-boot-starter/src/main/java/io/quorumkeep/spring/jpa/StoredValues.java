// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The values of an encrypted column as the database has them. Text is handled as UTF-8. */
interface StoredValues {
  Envelopes envelopes();

  byte[] associatedData();

  boolean isBinary();

  /** Whether a value of either column means the same in the other. */
  boolean isAlike(@Nullable StoredValues other);

  /** The envelope in a value; null if it is plaintext, or encrypted deterministically. */
  byte @Nullable [] envelopeIn(byte[] stored);

  /** The key version that a value needs; null if it is plaintext. */
  @Nullable String versionOf(byte[] stored, KeyView view) throws SQLException;

  /**
   * Authenticates and decodes a value, with no column key but those of its database.
   *
   * @return whether it has the form that is written now, under whichever key version
   */
  boolean verify(byte[] stored, KeyView view) throws SQLException;

  /** The value as it is written now. */
  byte[] rewrite(byte[] stored, KeyView view) throws SQLException;

  default byte @Nullable [] read(ResultSet row, int index) throws SQLException {
    if (isBinary()) {
      return row.getBytes(index);
    }
    String text = row.getString(index);
    return text == null ? null : text.getBytes(UTF_8);
  }

  default Object toJdbc(byte[] stored) {
    return isBinary() ? stored : new String(stored, UTF_8);
  }
}
