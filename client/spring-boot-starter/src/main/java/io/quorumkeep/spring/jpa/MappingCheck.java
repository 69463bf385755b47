// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import jakarta.persistence.PersistenceException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.hibernate.boot.Metadata;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Collection;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Component;
import org.hibernate.mapping.IndexedCollection;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.ToOne;
import org.hibernate.mapping.UnionSubclass;
import org.hibernate.mapping.Value;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Finds the encrypted columns in Hibernate's model, and refuses those that would go wrong. */
final class MappingCheck {
  static final String SEARCHABLE =
      "Declare it @Encrypted(searchable = true) and finish its migration";

  private static final Log LOG = LogFactory.getLog(MappingCheck.class);

  private final Metadata metadata;
  private final SessionFactoryImplementor factory;
  private final List<EncryptedColumn> columns = new ArrayList<>();

  /**
   * Where a value is.
   *
   * @param compared why Hibernate compares it in SQL, and the way out; null if it does not
   * @param collection null if it is not in one
   */
  private record Place(
      PersistentClass entity,
      String path,
      @Nullable Problem compared,
      @Nullable Collection collection) {
    Place in(String name) {
      return new Place(entity, path.isEmpty() ? name : path + "." + name, compared, collection);
    }

    Place comparedIf(boolean condition, String how, String advice) {
      return condition && compared == null
          ? new Place(entity, path, new Problem(how, advice), collection)
          : this;
    }

    String attribute() {
      return entity.getEntityName() + "." + path;
    }
  }

  private record Problem(String how, String advice) {}

  private MappingCheck(Metadata metadata, SessionFactoryImplementor factory) {
    this.metadata = metadata;
    this.factory = factory;
  }

  static List<EncryptedColumn> run(Metadata metadata, SessionFactoryImplementor factory) {
    MappingCheck check = new MappingCheck(metadata, factory);
    metadata.getEntityBindings().forEach(check::entity);
    metadata.getEntityBindings().forEach(check::requireEncryptedHistory);
    return List.copyOf(check.columns);
  }

  static PersistenceException refusal(String attribute, String problem, String advice) {
    return new PersistenceException(
        "The encrypted attribute " + attribute + " " + problem + ". " + advice + ".");
  }

  private void entity(PersistentClass entity) {
    Place root = new Place(entity, "", null, null);
    if (!entity.isInherited()) {
      Property id = entity.getIdentifierProperty();
      value(
          entity.getIdentifier(),
          root.in(id == null ? "id" : id.getName())
              .comparedIf(true, "is part of the ID", "Use a generated ID"));
    }
    boolean comparesAll = entity.getOptimisticLockStyle().isAllOrDirty();
    for (Property property : entity.getProperties()) {
      value(
          property.getValue(),
          root.in(property.getName())
              .comparedIf(property.isNaturalIdentifier(), "is a natural ID", SEARCHABLE)
              .comparedIf(
                  property.equals(entity.getVersion()), "is the version", "Do not encrypt it")
              .comparedIf(
                  comparesAll
                      && property.isOptimisticLocked()
                      && !(property.getValue() instanceof Collection),
                  "is compared by @OptimisticLocking",
                  "Use @Version, or @OptimisticLock(excluded = true)"));
    }
    if (entity.getClassName() != null) {
      List<Property> all = new ArrayList<>(entity.getPropertyClosure());
      if (entity.getIdentifierProperty() != null) {
        all.add(entity.getIdentifierProperty());
      }
      requireApplied(entity.getMappedClass(), all);
    }
  }

  private void value(Value value, Place place) {
    if (value instanceof Component component) {
      int before = columns.size();
      component.getProperties().forEach(each -> value(each.getValue(), place.in(each.getName())));
      if (component.getAggregateColumn() != null && columns.size() > before) {
        throw refusal(
            columns.get(before).attribute(),
            "is inside a JSON, XML or struct column",
            "Give it a column of its own");
      }
      if (!component.isDynamic() && !component.isEmbedded()) {
        requireApplied(component.getComponentClass(), component.getProperties());
      }
    } else if (value instanceof Collection collection) {
      collection(collection, new Place(place.entity(), place.path(), null, collection));
    } else if (value instanceof BasicValue basic) {
      StoredValues values = EncryptedColumn.valuesOf(basic.resolve().getJdbcMapping());
      if (values instanceof ConvertedValues converted) {
        LocalCopies.register(converted.converter());
      }
      if (values != null && basic.getColumn() instanceof Column column) {
        column(basic, column, values, place);
      }
    }
  }

  private void collection(Collection collection, Place place) {
    if (collection instanceof IndexedCollection indexed) {
      value(indexed.getIndex(), place.comparedIf(true, "is the key of a Map", SEARCHABLE));
    }
    if (!collection.isOneToMany() && !(collection.getElement() instanceof ToOne)) {
      value(
          collection.getElement(),
          place.comparedIf(
              collection.isSet(),
              "is in a Set, whose elements Hibernate deletes by value",
              "Use a List with @OrderColumn"));
    }
  }

  private void column(BasicValue value, Column column, StoredValues values, Place place) {
    Table table = value.getTable();
    JdbcMapping mapping = value.resolve().getJdbcMapping();
    boolean isSearchable = values instanceof AttributeCipher cipher && cipher.isSearchable();
    Problem problem =
        place
            .comparedIf(value.isPartitionKey(), "is a partition key", SEARCHABLE)
            .comparedIf(
                isReferenced(table, column), "is the target of a foreign key", "Refer to the ID")
            .comparedIf(
                !isSearchable && isUnique(table, column),
                "is unique, but equal values have different ciphertexts",
                "Declare it @Encrypted(searchable = true)")
            .compared();
    if (problem != null && !values.isComparable()) {
      throw refusal(place.attribute(), problem.how(), problem.advice());
    }
    if (isSorted(place, column)) {
      throw refusal(
          place.attribute(),
          "is in an @OrderBy, which would sort ciphertexts",
          "Use @OrderColumn, or sort in Java");
    }
    if (values instanceof ConvertedValues) {
      warnWithoutEquals(mapping.getMappedJavaType().getJavaTypeClass(), place);
    } else {
      requireSupported(mapping, (AttributeCipher) values, place);
    }
    for (Table each : tablesOf(table, place)) {
      List<Column> keys =
          each.getPrimaryKey() != null || place.collection() == null
              ? each.getPrimaryKey().getColumns()
              : place.collection().getKey().getColumns();
      columns.add(
          new EncryptedColumn(
              place.entity().getEntityName(),
              place.path(),
              factory.getSqlStringGenerationContext().format(each.getQualifiedTableName()),
              quoted(column),
              keys.stream().map(this::quoted).toList(),
              mapping.getJdbcType().isLob(),
              mapping,
              values));
    }
  }

  private static void requireSupported(JdbcMapping mapping, AttributeCipher cipher, Place place) {
    Class<?> type = mapping.getJdbcJavaType().getJavaTypeClass();
    if (type.isEnum() || (type == byte[].class) != cipher.isBinary()) {
      throw refusal(
          place.attribute(),
          "has a type that cannot be stored as text",
          "Add a @Convert to String");
    }
    if (cipher.hasTwoForms() && place.collection() != null) {
      throw refusal(
          place.attribute(),
          "is searchable and in a collection, so it cannot be migrated in place",
          "Make it an entity");
    }
  }

  /** With a table per class, each subclass has the column too. */
  private static List<Table> tablesOf(Table table, Place place) {
    Stream<Table> copies =
        place.collection() != null
            ? Stream.empty()
            : place.entity().getSubclasses().stream()
                .filter(UnionSubclass.class::isInstance)
                .map(PersistentClass::getTable);
    return Stream.concat(Stream.of(table), copies).filter(Table::isPhysicalTable).toList();
  }

  private String quoted(Column column) {
    return column.getQuotedName(factory.getJdbcServices().getDialect());
  }

  private static boolean isUnique(Table table, Column column) {
    return column.isUnique()
        || table.getUniqueKeys().values().stream()
            .anyMatch(key -> key.getColumns().contains(column))
        || table.getIndexes().values().stream()
            .anyMatch(index -> index.isUnique() && index.getSelectables().contains(column));
  }

  private boolean isReferenced(Table table, Column column) {
    return metadata.collectTableMappings().stream()
        .flatMap(each -> each.getForeignKeys().values().stream())
        .anyMatch(
            key ->
                table.equals(key.getReferencedTable())
                    && key.getReferencedColumns().contains(column));
  }

  /** Covers the collection that has the value, and collections of the entity that has it. */
  private boolean isSorted(Place place, Column column) {
    Pattern name =
        Pattern.compile(
            "(?i)(?<![\\w$])("
                + Pattern.quote(StringUtils.unqualify(place.path()))
                + "|"
                + Pattern.quote(column.getName())
                + ")(?![\\w$])");
    for (Collection each : metadata.getCollectionBindings()) {
      String order = each.getOrderBy() == null ? each.getManyToManyOrdering() : each.getOrderBy();
      boolean isOwn = each.equals(place.collection());
      if (order != null && (isOwn || (place.collection() == null && holds(each, place.entity())))) {
        if (name.matcher(order).find()
            || (isOwn
                && each.getElement() instanceof BasicValue
                && order.matches("(?i)\\s*(\\$element\\$)?\\s*(asc|desc)?\\s*"))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean holds(Collection collection, PersistentClass entity) {
    return collection.getElement().getType().isEntityType()
        && entity.getMappedClass() != null
        && entity
            .getMappedClass()
            .isAssignableFrom(collection.getElement().getType().getReturnedClass());
  }

  /** Hibernate ignores an annotation on a getter if it uses the field, and the reverse. */
  private static void requireApplied(Class<?> type, List<Property> properties) {
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      for (AccessibleObject member :
          Stream.concat(Stream.of(each.getDeclaredFields()), Stream.of(each.getDeclaredMethods()))
              .toList()) {
        String name = ((Member) member).getName().toLowerCase(Locale.ROOT);
        if (member.isAnnotationPresent(Encrypted.class)
            && properties.stream()
                .noneMatch(
                    property ->
                        name.matches(
                                "(get|is)?"
                                    + Pattern.quote(property.getName().toLowerCase(Locale.ROOT)))
                            && isEncrypted(property))) {
          throw refusal(
              each.getName() + "." + ((Member) member).getName(),
              "would be stored as plaintext",
              "Put @Encrypted beside its other JPA annotations, and remove any that sets its type");
        }
      }
    }
  }

  private static boolean isEncrypted(Property property) {
    return property.getValue() instanceof BasicValue value
        && EncryptedColumn.valuesOf(value.resolve().getJdbcMapping()) != null;
  }

  /** Envers generates an entity without a class, whose name contains that of the audited one. */
  private void requireEncryptedHistory(PersistentClass history) {
    for (EncryptedColumn column : columns) {
      if (history.getClassName() == null
          && history.getEntityName().contains(column.entity() + "_")) {
        for (Property property : history.getProperties()) {
          if (property.getName().equals(column.path().replace('.', '_'))
              && !isEncrypted(property)
              && column.values() instanceof AttributeCipher) {
            throw refusal(
                column.attribute(),
                "would be plaintext in " + history.getTable().getName(),
                "Mark it @NotAudited, or use a converter");
          }
        }
      }
    }
  }

  private static void warnWithoutEquals(Class<?> type, Place place) {
    if (!type.isArray()
        && !type.isInterface()
        && ClassUtils.getMethod(type, "equals", Object.class).getDeclaringClass() == Object.class) {
      LOG.warn(
          type.getName()
              + " has no equals, so Hibernate writes "
              + place.attribute()
              + " back after every read");
    }
  }
}
