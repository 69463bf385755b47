// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.spring.QuorumkeepProperties;
import io.quorumkeep.spring.QuorumkeepSettingsException;
import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.jdbc.ReturningWork;
import org.hibernate.mapping.PersistentClass;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** The encrypted columns of one {@code EntityManagerFactory}, which has this as a setting. */
final class PersistenceUnit {
  static final String SETTING = "quorumkeep.persistence_unit";

  private static final Log LOG = LogFactory.getLog(PersistenceUnit.class);
  private static final Set<Integer> TEXT_TYPES =
      Set.of(Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR, Types.NCHAR, Types.NVARCHAR, Types.CLOB);

  private final QuorumkeepProperties.Jpa settings;
  private final Function<String, Envelope> envelopes;
  private final List<AttributeCipher> ciphers = new CopyOnWriteArrayList<>();
  private volatile List<EncryptedColumn> columns = List.of();
  private volatile String keyTable = "quorumkeep_column_key";
  private volatile @Nullable SessionFactoryImplementor factory;

  /** {@code envelopes} takes the name of a key. */
  PersistenceUnit(QuorumkeepProperties.Jpa settings, Function<String, Envelope> envelopes) {
    this.settings = settings;
    this.envelopes = envelopes;
  }

  /** Without the setting, as in AOT processing, the model can be built but nothing encrypted. */
  static PersistenceUnit of(BootstrapContext context) {
    Object unit =
        context
            .getServiceRegistry()
            .requireService(ConfigurationService.class)
            .getSettings()
            .get(SETTING);
    return unit instanceof PersistenceUnit known
        ? known
        : new PersistenceUnit(
            new QuorumkeepProperties.Jpa("", ""),
            key -> {
              throw new QuorumkeepSettingsException(
                  "@Encrypted needs an EntityManagerFactory that is a Spring bean");
            });
  }

  AttributeCipher newCipher(String attribute, String column, Encrypted declared, boolean isBinary) {
    String binding = declared.binding().isEmpty() ? column : declared.binding();
    if (binding.indexOf(0) >= 0) {
      throw MappingCheck.refusal(attribute, "has a NUL in its binding", "Remove it");
    }
    String key = declared.key().isEmpty() ? settings.key() : declared.key();
    Supplier<Envelope> envelope = SingletonSupplier.of(() -> envelopes.apply(key));
    AttributeCipher.Plaintext plaintext =
        settings.writePlaintext().contains(binding)
            ? AttributeCipher.Plaintext.WRITTEN
            : settings.readPlaintext().contains(binding)
                ? AttributeCipher.Plaintext.READ
                : AttributeCipher.Plaintext.REFUSED;
    AttributeCipher cipher =
        new AttributeCipher(
            attribute,
            binding,
            envelope,
            new ColumnKey(binding, envelope, this),
            declared.searchable(),
            plaintext,
            isBinary);
    ciphers.add(cipher);
    return cipher;
  }

  List<AttributeCipher> ciphers() {
    return ciphers;
  }

  List<EncryptedColumn> columns() {
    return columns;
  }

  /** Whether the entity, a subclass or Envers's history of it has the column. */
  boolean belongsTo(EncryptedColumn column, Class<?> entity) {
    Class<?> owner =
        factory().getMappingMetamodel().getEntityDescriptor(column.entity()).getMappedClass();
    return owner.isAssignableFrom(entity)
        || entity.isAssignableFrom(owner)
        || column.entity().startsWith(entity.getName() + "_");
  }

  String keyTable() {
    return keyTable;
  }

  SessionFactoryImplementor factory() {
    return Objects.requireNonNull(factory, "Hibernate has not started yet");
  }

  /** Hibernate's model is complete, but the tables may not exist yet. */
  void integrate(Metadata metadata, SessionFactoryImplementor built) {
    factory = built;
    columns = MappingCheck.run(metadata, built);
    PersistentClass keys = metadata.getEntityBinding(ColumnKeyRow.class.getName());
    if (keys != null) {
      keyTable =
          built.getSqlStringGenerationContext().format(keys.getTable().getQualifiedTableName());
    }
  }

  /** Checks the settings and the tables, and loads the column keys while connections are free. */
  void start() {
    for (EncryptedColumn column : columns) {
      Objects.requireNonNull(column.values().envelope());
      if (column.values() instanceof ConvertedValues) {
        requireBinary(column);
      } else if (column.values() instanceof AttributeCipher cipher && cipher.isSearchable()) {
        try {
          cipher.key().wrapped();
        } catch (QuorumkeepException e) {
          LOG.warn("cannot create the key of " + cipher.binding() + " yet; its first use will", e);
        }
      }
    }
  }

  /** PostgreSQL converts without loss, and the converter reads what it stores. */
  private void requireBinary(EncryptedColumn column) {
    if (factory().getJdbcServices().getDialect() instanceof PostgreSQLDialect) {
      return;
    }
    int type;
    try {
      type =
          withConnection(
              connection ->
                  query(connection, column, "1 = 0", rows -> rows.getMetaData().getColumnType(1)));
    } catch (PersistenceException e) {
      LOG.debug("cannot check the type of " + column.attribute() + "; its table may come later", e);
      return;
    }
    if (TEXT_TYPES.contains(type)) {
      throw MappingCheck.refusal(
          column.attribute(),
          "has a text column, but its converter stores bytes",
          "Use @Encrypted, which stores text and can migrate existing values");
    }
  }

  /** A new key would make the existing values unreadable, and lookups would miss them. */
  void requireNoKeyNeeded(String binding, Connection connection) throws SQLException {
    for (EncryptedColumn column : columns) {
      if (column.values() instanceof AttributeCipher cipher && cipher.binding().equals(binding)) {
        // A cursor would need a transaction, and LIKE needs text. One row tells for a binary
        // column.
        String encrypted =
            cipher.isBinary() ? " is not null" : " like '" + AttributeCipher.PREFIX + "%'";
        if (query(
            connection,
            column,
            column.column() + encrypted,
            rows ->
                rows.next()
                    && AttributeCipher.isEncrypted(Objects.requireNonNull(cipher.read(rows, 1))))) {
          throw MappingCheck.refusal(
              column.attribute(),
              "has encrypted values, but " + keyTable + " has no key for " + binding,
              "Restore that row, or set the former binding."
                  + " A column that was not searchable must be copied to a new one");
        }
        if (cipher.isComparable()
            && query(connection, column, column.column() + " is not null", ResultSet::next)) {
          throw MappingCheck.refusal(
              column.attribute(),
              "has plaintext values, which lookups would miss",
              "Migrate it, beginning with quorumkeep.jpa.write-plaintext=" + binding);
        }
      }
    }
  }

  private interface Reader<T> {
    T read(ResultSet rows) throws SQLException;
  }

  private static <T> T query(
      Connection connection, EncryptedColumn column, String condition, Reader<T> reader)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setMaxRows(1);
      try (ResultSet rows =
          statement.executeQuery(
              "select " + column.column() + " from " + column.table() + " where " + condition)) {
        return reader.read(rows);
      }
    }
  }

  /** Runs with a connection of its own, in auto-commit mode. */
  <T> T withConnection(ReturningWork<T> work) {
    JdbcConnectionAccess pool = factory().getJdbcServices().getBootstrapJdbcConnectionAccess();
    try {
      Connection connection = pool.obtainConnection();
      try {
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(true);
        try {
          return work.execute(connection);
        } finally {
          connection.setAutoCommit(autoCommit);
        }
      } finally {
        pool.releaseConnection(connection);
      }
    } catch (SQLException e) {
      throw new PersistenceException(
          "the database refused a statement about encrypted columns: " + e.getMessage(), e);
    }
  }
}
