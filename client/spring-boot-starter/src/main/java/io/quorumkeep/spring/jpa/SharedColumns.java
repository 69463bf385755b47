// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.boot.Metadata;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Component;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.Value;
import org.jspecify.annotations.Nullable;

/** Separates the rows of classes that map one column with different declarations. */
final class SharedColumns {
  private SharedColumns() {}

  /** A condition for the rows that have these values; null if the rows cannot be told apart. */
  static @Nullable String rowsOf(
      PersistentClass owner, Table table, Column column, StoredValues values, Metadata metadata) {
    Set<String> own = new TreeSet<>();
    boolean isShared = false;
    for (PersistentClass entity : metadata.getEntityBindings()) {
      List<Boolean> alike =
          writtenValues(entity.getPropertyClosure())
              .filter(each -> table.equals(each.getTable()) && column.equals(each.getColumn()))
              .map(
                  each -> values.isAlike(EncryptedColumn.valuesOf(each.resolve().getJdbcMapping())))
              .toList();
      boolean isRelated = entity.getRootClass().equals(owner.getRootClass());
      if (alike.contains(false) && entity.isMutable() && !isRelated) {
        return null;
      }
      isShared |= isRelated && alike.contains(false);
      if (isRelated && alike.contains(true)) {
        own.add(String.valueOf(entity.getDiscriminatorValue()));
      }
    }
    if (!isShared) {
      return "1 = 1";
    }
    Value discriminator = owner.getDiscriminator();
    if (discriminator == null
        || !table.equals(discriminator.getTable())
        || own.isEmpty()
        || own.contains("null")
        || own.contains("not null")) {
      return null;
    }
    return own.stream()
        .map(each -> "'" + each.replace("'", "''") + "'")
        .collect(
            Collectors.joining(
                ", ",
                "("
                    + discriminator
                        .getSelectables()
                        .get(0)
                        .getText(metadata.getDatabase().getDialect())
                    + ") in (",
                ")"));
  }

  private static Stream<BasicValue> writtenValues(List<Property> properties) {
    return properties.stream()
        .flatMap(each -> {
          if (each.getValue() instanceof Component component) {
            return writtenValues(component.getProperties());
          }
          return each.getValue() instanceof BasicValue basic && each.isInsertable()
              ? Stream.of(basic)
              : Stream.empty();
        });
  }
}
