// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Index;
import org.hibernate.mapping.PrimaryKey;
import org.hibernate.mapping.Table;

/**
 * A table as Hibernate's model declares it. Names of columns are {@link Sql#bare}.
 *
 * @param name as SQL needs it
 * @param inCatalog as JDBC's metadata has it, without a schema
 * @param rowKeys the unique keys without a nullable column, each of which identifies a row
 */
record MappedTable(
    String name, String inCatalog, List<Set<String>> uniqueKeys, List<Set<String>> rowKeys) {
  static MappedTable of(Table table, SessionFactoryImplementor factory) {
    List<List<Column>> unique = new ArrayList<>();
    table.getColumns().stream().filter(Column::isUnique).forEach(each -> unique.add(List.of(each)));
    table.getUniqueKeys().values().forEach(key -> unique.add(key.getColumns()));
    table.getIndexes().values().stream()
        .filter(Index::isUnique)
        .filter(index -> index.getSelectables().stream().allMatch(Column.class::isInstance))
        .forEach(
            index -> unique.add(index.getSelectables().stream().map(Column.class::cast).toList()));
    Stream<List<Column>> rowKeys =
        Stream.concat(
            Stream.ofNullable(table.getPrimaryKey()).map(PrimaryKey::getColumns),
            unique.stream().filter(key -> key.stream().noneMatch(Column::isNullable)));
    return new MappedTable(
        table.getSubselect() != null
            ? "(" + table.getSubselect() + ")"
            : factory.getSqlStringGenerationContext().format(table.getQualifiedTableName()),
        factory
            .getJdbcServices()
            .getJdbcEnvironment()
            .getIdentifierHelper()
            .toMetaDataObjectName(table.getNameIdentifier()),
        names(unique.stream()),
        names(rowKeys));
  }

  private static List<Set<String>> names(Stream<List<Column>> keys) {
    return keys.filter(key -> !key.isEmpty())
        .map(key -> key.stream().map(each -> Sql.bare(each.getName())).collect(Collectors.toSet()))
        .toList();
  }
}
