// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.envelope.Envelope;
import jakarta.persistence.PersistenceException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The key of a searchable column. The database has it as an envelope, and that is all that stays in
 * memory. Each use opens the envelope, so it needs a lease, and a revocation reaches it. A rotation
 * changes only the envelope, so lookups and unique constraints are not affected.
 */
final class ColumnKey {
  private static final SecureRandom RANDOM = new SecureRandom();

  private final String binding;
  private final Supplier<Envelope> envelopes;
  private final PersistenceUnit unit;
  private final byte[] associatedData;
  private volatile byte @Nullable [] wrapped;

  ColumnKey(String binding, Supplier<Envelope> envelopes, PersistenceUnit unit) {
    this.binding = binding;
    this.envelopes = envelopes;
    this.unit = unit;
    // No attribute can have this binding, so no column can be made to show the key.
    this.associatedData = ("\0column key " + binding).getBytes(UTF_8);
  }

  /** Runs an operation with the key. {@code connection} is the one that the caller holds. */
  byte[] apply(Connection connection, UnaryOperator<byte[]> operation) throws SQLException {
    byte[] key = open(connection);
    try {
      return operation.apply(key);
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  private byte[] open(Connection connection) throws SQLException {
    byte[] known = wrapped();
    try {
      return envelopes.get().decrypt(known, associatedData);
    } catch (QuorumkeepException.FailedPrecondition
        | QuorumkeepException.NotFound
        | QuorumkeepException.PermissionDenied refused) {
      // Another instance may have rewrapped it. The pool may have no connection to spare.
      byte[] stored = select(connection);
      if (stored == null || Arrays.equals(stored, known)) {
        throw refused;
      }
      wrapped = stored;
      return envelopes.get().decrypt(stored, associatedData);
    }
  }

  /** The version of the envelope that was last read. */
  String version() {
    return Envelope.keyVersion(wrapped());
  }

  /** Reads the envelope, and creates the key if there is none. */
  byte[] wrapped() {
    byte[] known = wrapped;
    if (known == null) {
      known = unit.withConnection(this::selectOrCreate);
      wrapped = known;
    }
    return known;
  }

  /** Reads the envelope again, and returns its version. */
  String reload(Connection connection) throws SQLException {
    wrapped = selectOrCreate(connection);
    return version();
  }

  /** Wraps the key under the {@code current} version, unless it is already. */
  void rewrap(Connection connection, String current) throws SQLException {
    if (!reload(connection).equals(current)) {
      byte[] next = apply(connection, key -> envelopes.get().encrypt(key, associatedData));
      write(connection, "update " + unit.keyTable() + " set envelope = ? where binding = ?", next);
      wrapped = next;
    }
  }

  private byte[] selectOrCreate(Connection connection) throws SQLException {
    byte[] stored = select(connection);
    if (stored != null) {
      return stored;
    }
    try {
      unit.requireNoKeyNeeded(binding, connection);
      byte[] key = new byte[DeterministicCipher.KEY_BYTES];
      RANDOM.nextBytes(key);
      try {
        stored = envelopes.get().encrypt(key, associatedData);
      } finally {
        Arrays.fill(key, (byte) 0);
      }
      write(
          connection,
          "insert into " + unit.keyTable() + " (envelope, binding) values (?, ?)",
          stored);
      return stored;
    } catch (SQLException | PersistenceException e) {
      // Another instance may have been first.
      stored = select(connection);
      if (stored == null) {
        throw e;
      }
      return stored;
    }
  }

  private byte @Nullable [] select(Connection connection) throws SQLException {
    String sql = "select envelope from " + unit.keyTable() + " where binding = ?";
    try (PreparedStatement select = connection.prepareStatement(sql)) {
      select.setString(1, binding);
      try (ResultSet row = select.executeQuery()) {
        return row.next() ? Base64.getDecoder().decode(row.getString(1)) : null;
      }
    }
  }

  private void write(Connection connection, String sql, byte[] envelope) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, Base64.getEncoder().encodeToString(envelope));
      statement.setString(2, binding);
      statement.executeUpdate();
    }
  }
}
