// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hibernate.boot.Metadata;
import org.hibernate.mapping.Collection;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Component;
import org.hibernate.mapping.IndexedCollection;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Selectable;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.ToOne;
import org.hibernate.mapping.Value;
import org.jspecify.annotations.Nullable;

/** The columns that associations join on, with or without a foreign key in the database. */
final class References {
  private final Metadata metadata;
  private final Set<List<Object>> targets = new HashSet<>();

  References(Metadata metadata) {
    this.metadata = metadata;
    for (Table table : metadata.collectTableMappings()) {
      table
          .getForeignKeys()
          .values()
          .forEach(key -> add(key.getReferencedTable(), key.getReferencedColumns()));
    }
    for (PersistentClass entity : metadata.getEntityBindings()) {
      visit(entity.getIdentifier());
      entity.getProperties().forEach(each -> visit(each.getValue()));
    }
  }

  boolean contains(Table table, Column column) {
    return targets.contains(List.<Object>of(table.getName(), column));
  }

  private void visit(Value value) {
    if (value instanceof Component component) {
      component.getProperties().forEach(each -> visit(each.getValue()));
    } else if (value instanceof ToOne association) {
      add(
          metadata.getEntityBinding(association.getReferencedEntityName()),
          association.getReferencedPropertyName());
    } else if (value instanceof Collection collection) {
      add(collection.getOwner(), collection.getReferencedPropertyName());
      visit(collection.getElement());
      if (collection instanceof IndexedCollection indexed) {
        visit(indexed.getIndex());
      }
    }
  }

  private void add(@Nullable PersistentClass entity, @Nullable String property) {
    if (entity != null && property != null) {
      Value target = entity.getRecursiveProperty(property).getValue();
      add(target.getTable(), target.getSelectables());
    }
  }

  private void add(Table table, List<? extends Selectable> columns) {
    columns.forEach(column -> targets.add(List.of(table.getName(), column)));
  }
}
