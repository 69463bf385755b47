// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.KeyNames;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.spring.QuorumkeepProperties;
import io.quorumkeep.spring.QuorumkeepSettingsException;
import java.lang.ref.WeakReference;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.boot.model.relational.QualifiedTableName;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.mapping.PersistentClass;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** The encrypted columns of one {@code EntityManagerFactory}, which has this as a setting. */
final class PersistenceUnit {
  static final String SETTING = "quorumkeep.persistence_unit";

  private final QuorumkeepProperties.Jpa settings;
  private final Function<String, Envelope> envelopes;
  private final Supplier<List<Envelope>> otherKeys;
  private final List<AttributeCipher> ciphers = new CopyOnWriteArrayList<>();
  private final KeyTables keyTables = new KeyTables(this);
  private final CheckSchedule checks = new CheckSchedule();
  private final UniqueIndexes uniqueIndexes = new UniqueIndexes();

  /** By transaction coordinator, which keeps its view alive. */
  private final Map<Object, WeakReference<KeyView>> views =
      Collections.synchronizedMap(new WeakHashMap<>());

  private volatile List<EncryptedColumn> columns = List.of();
  private volatile Map<String, MappedTable> tables = Map.of();
  private volatile Map<String, List<String>> bindingsBeside = Map.of();
  private volatile @Nullable SessionFactoryImplementor factory;

  /** {@code envelopes} takes the name of a key. */
  PersistenceUnit(QuorumkeepProperties.Jpa settings, Function<String, Envelope> envelopes) {
    this.settings = settings;
    this.envelopes = envelopes;
    this.otherKeys =
        SingletonSupplier.of(() -> settings.readKeys().stream().map(envelopes).toList());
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
    List<String> bindings =
        Stream.of(binding, declared.readBinding())
            .filter(each -> !each.isEmpty())
            .distinct()
            .toList();
    if (bindings.stream().anyMatch(each -> each.indexOf(0) >= 0)) {
      throw MappingCheck.refusal(attribute, "has a NUL in its binding", "Remove it");
    }
    String key = declared.key().isEmpty() ? settings.key() : declared.key();
    AttributeCipher cipher =
        new AttributeCipher(
            attribute,
            new AttributeCipher.Declaration(
                bindings,
                KeyNames.expand(key),
                declared.searchable(),
                isBinary,
                plaintextOf(binding),
                settings.readRandomized().contains(binding)),
            SingletonSupplier.of(() -> new Envelopes(envelopes.apply(key), otherKeys.get())));
    ciphers.add(cipher);
    return cipher;
  }

  private AttributeCipher.Plaintext plaintextOf(String binding) {
    if (settings.decrypt().contains(binding)) {
      return AttributeCipher.Plaintext.RESTORED;
    }
    if (settings.writePlaintext().contains(binding)) {
      return AttributeCipher.Plaintext.WRITTEN;
    }
    return settings.readPlaintext().contains(binding)
        ? AttributeCipher.Plaintext.READ
        : AttributeCipher.Plaintext.REFUSED;
  }

  /** Hibernate's model is complete, but the tables may not exist yet. */
  void integrate(Metadata metadata, SessionFactoryImplementor built) {
    factory = built;
    columns = MappingCheck.run(metadata, built);
    if (columns.isEmpty() && ciphers.isEmpty()) {
      return;
    }
    tables =
        metadata.collectTableMappings().stream()
            .map(table -> MappedTable.of(table, built))
            .collect(Collectors.toMap(MappedTable::name, table -> table, (one, other) -> one));
    PersistentClass keys = metadata.getEntityBinding(ColumnKeyRow.class.getName());
    keyTables.setName(
        built
            .getSqlStringGenerationContext()
            .format(
                keys != null
                    ? keys.getTable().getQualifiedTableName()
                    : new QualifiedTableName(
                        null, null, Identifier.toIdentifier("quorumkeep_column_key"))));
    Map<String, List<String>> byEntity = new HashMap<>();
    Map<String, List<String>> beside = new HashMap<>();
    for (EncryptedColumn column : columns) {
      if (column.values() instanceof ConvertedValues converted) {
        converted.converter().alsoRead(otherKeys);
      } else if (column.values() instanceof AttributeCipher cipher && cipher.isSearchable()) {
        List<String> all = byEntity.computeIfAbsent(column.entity(), entity -> new ArrayList<>());
        all.addAll(cipher.declared().bindings());
        beside.putIfAbsent(cipher.binding(), all);
      }
    }
    bindingsBeside = beside;
  }

  /** Checks the settings, the tables and the stored values, and creates the column keys. */
  void start() {
    if (!columns.isEmpty()) {
      columns.forEach(column -> Objects.requireNonNull(column.values().envelopes()));
      StartCheck.run(this);
    }
  }

  QuorumkeepProperties.Jpa settings() {
    return settings;
  }

  List<AttributeCipher> ciphers() {
    return ciphers;
  }

  List<EncryptedColumn> columns() {
    return columns;
  }

  /** By their names in SQL. */
  Map<String, MappedTable> tables() {
    return tables;
  }

  KeyTables keyTables() {
    return keyTables;
  }

  CheckSchedule checks() {
    return checks;
  }

  UniqueIndexes uniqueIndexes() {
    return uniqueIndexes;
  }

  /** With those of the same entity, so that an insert reads all its keys in one statement. */
  List<String> bindingsBeside(String binding) {
    return bindingsBeside.getOrDefault(binding, List.of(binding));
  }

  List<EncryptedColumn> columnsOf(AttributeCipher cipher) {
    return columns.stream().filter(column -> cipher.isAlike(column.values())).toList();
  }

  /** Those of the entity and its subclasses, their history, and all that share a column key. */
  List<EncryptedColumn> columnsOf(Class<?> entity) {
    List<EncryptedColumn> own =
        columns.stream()
            .filter(column -> {
              Class<?> owner = classOf(column);
              return owner.isAssignableFrom(entity) || entity.isAssignableFrom(owner);
            })
            .toList();
    Set<List<Object>> seen = new HashSet<>();
    return columns.stream()
        .filter(
            column -> own.stream().anyMatch(each -> each.equals(column) || goesWith(each, column)))
        .filter(column ->
            seen.add(
                List.of(
                    column.table().name(),
                    column.column(),
                    String.valueOf(column.access().rows()))))
        .toList();
  }

  private boolean goesWith(EncryptedColumn one, EncryptedColumn other) {
    if (one.values() instanceof AttributeCipher own
        && other.values() instanceof AttributeCipher cipher) {
      return !Collections.disjoint(own.declared().bindings(), cipher.declared().bindings());
    }
    return classOf(other) == Map.class && one.values().isAlike(other.values());
  }

  private Class<?> classOf(EncryptedColumn column) {
    return factory().getMappingMetamodel().getEntityDescriptor(column.entity()).getMappedClass();
  }

  SessionFactoryImplementor factory() {
    return Objects.requireNonNull(factory, "Hibernate has not started yet");
  }

  Dialect dialect() {
    return factory().getJdbcServices().getDialect();
  }

  boolean hasSeveralDatabases() {
    return Store.tenantConnections(this) != null || Store.isRouted(this);
  }

  @Nullable KeyView openViewOf(SharedSessionContractImplementor session) {
    WeakReference<KeyView> reference = views.get(session.getTransactionCoordinator());
    KeyView view = reference == null ? null : reference.get();
    return view == null || view.hasEnded() ? null : view;
  }

  /** The view of the session's transaction, or outside of one a new view. */
  KeyView viewOf(SharedSessionContractImplementor session) throws SQLException {
    KeyView view = openViewOf(session);
    if (view == null) {
      view =
          new KeyView(
              this,
              session.getTenantIdentifierValue(),
              session.getJdbcCoordinator().getLogicalConnection()::getPhysicalConnection);
      if (session.isTransactionInProgress()) {
        session
            .getTransactionCoordinator()
            .getLocalSynchronizations()
            .registerSynchronization(view);
        views.put(session.getTransactionCoordinator(), new WeakReference<>(view));
      }
    }
    return view;
  }
}
