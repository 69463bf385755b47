// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.boot.Metadata;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Component;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Value;

/** Refuses a table of Envers that would have plaintext. Its entities are those without a class. */
final class HistoryCheck {
  private HistoryCheck() {}

  static void run(Metadata metadata, List<EncryptedColumn> columns) {
    for (PersistentClass history : metadata.getEntityBindings()) {
      if (history.getClassName() != null) {
        continue;
      }
      Set<String> plain =
          Stream.concat(
                  Stream.of(history.getIdentifier()),
                  history.getProperties().stream().map(Property::getValue))
              .flatMap(HistoryCheck::plainColumns)
              .collect(Collectors.toSet());
      for (EncryptedColumn column : columns) {
        if (plain.contains(Sql.bare(column.column())) && isHistoryOf(history, column, metadata)) {
          throw MappingCheck.refusal(
              column.attribute(),
              "would be plaintext in " + history.getTable().getName(),
              "Mark it @NotAudited, or make it a String without a converter");
        }
      }
    }
  }

  /** Only for the elements of a collection does Envers make the type of a change part of the ID. */
  static boolean isOfCollection(PersistentClass history) {
    return history.getIdentifier() instanceof Component id
        && id.getProperties().stream()
            .anyMatch(each ->
                each.getValue() instanceof BasicValue
                    && each.getType()
                        .getReturnedClass()
                        .getName()
                        .equals("org.hibernate.envers.RevisionType"));
  }

  /** Envers adds a prefix and a suffix to a name. The history of a collection can have any name. */
  private static boolean isHistoryOf(
      PersistentClass history, EncryptedColumn column, Metadata metadata) {
    List<String> collections =
        metadata.getCollectionBindings().stream()
            .filter(each -> !each.isOneToMany())
            .map(each -> Sql.bare(each.getCollectionTable().getName()))
            .toList();
    String table = Sql.bare(column.table().inCatalog());
    if (isOfCollection(history)) {
      return collections.contains(table)
          && longestIn(Sql.bare(history.getEntityName()), collections.stream())
              .orElse(table)
              .equals(table);
    }
    return !collections.contains(table)
        && longestIn(
                history.getEntityName(),
                metadata.getEntityBindings().stream()
                    .filter(each -> each.getClassName() != null)
                    .map(PersistentClass::getEntityName))
            .filter(column.entity()::equals)
            .isPresent();
  }

  private static Optional<String> longestIn(String text, Stream<String> names) {
    return names.filter(text::contains).max(Comparator.comparingInt(String::length));
  }

  private static Stream<String> plainColumns(Value value) {
    if (value instanceof Component component) {
      return component.getProperties().stream().flatMap(each -> plainColumns(each.getValue()));
    }
    return value instanceof BasicValue basic
            && basic.getColumn() instanceof Column column
            && EncryptedColumn.valuesOf(basic.resolve().getJdbcMapping()) == null
        ? Stream.of(Sql.bare(column.getName()))
        : Stream.empty();
  }
}
