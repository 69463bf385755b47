// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.spring.jpa.CheckedStatement.Role;
import io.quorumkeep.spring.jpa.QueryCheck.Result;
import io.quorumkeep.spring.jpa.RowIdentity.Column;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hibernate.query.sqm.ComparisonOperator;
import org.hibernate.sql.ast.SqlAstJoinType;
import org.hibernate.sql.ast.tree.cte.CteColumn;
import org.hibernate.sql.ast.tree.cte.CteContainer;
import org.hibernate.sql.ast.tree.cte.CteStatement;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.from.NamedTableReference;
import org.hibernate.sql.ast.tree.from.QueryPartTableReference;
import org.hibernate.sql.ast.tree.from.TableGroup;
import org.hibernate.sql.ast.tree.from.TableGroupJoin;
import org.hibernate.sql.ast.tree.from.TableReference;
import org.hibernate.sql.ast.tree.from.TableReferenceJoin;
import org.hibernate.sql.ast.tree.from.UnionTableReference;
import org.hibernate.sql.ast.tree.from.ValuesTableReference;
import org.hibernate.sql.ast.tree.predicate.ComparisonPredicate;
import org.hibernate.sql.ast.tree.predicate.GroupedPredicate;
import org.hibernate.sql.ast.tree.predicate.Junction;
import org.hibernate.sql.ast.tree.predicate.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks the tables, joins and common table expressions of a statement, and resolves its columns.
 */
final class SourceCheck {
  private final PersistenceUnit unit;
  private final QueryCheck queries;
  private final CheckedStatement rules;
  private final Map<String, List<MappedTable>> tablesByAlias = new HashMap<>();
  private final Map<Column, Operand> derivedColumns = new HashMap<>();
  private final Map<String, Derived> commonTables = new HashMap<>();
  private final Set<Object> checked = Collections.newSetFromMap(new IdentityHashMap<>());

  private final Set<Column> derivedInputs = new HashSet<>();

  private record Derived(List<String> names, Result result) {}

  SourceCheck(PersistenceUnit unit, QueryCheck queries, CheckedStatement rules) {
    this.unit = unit;
    this.queries = queries;
    this.rules = rules;
  }

  void commonTables(CteContainer container) {
    for (CteStatement common : container.getCteStatements().values()) {
      if (!checked.add(common)) {
        continue;
      }
      List<CteColumn> columns = common.getCteTable().getCteColumns();
      List<String> names = columns.stream().map(CteColumn::getColumnExpression).toList();
      if (common.isRecursive()) {
        List<Operand> assumed =
            columns.stream()
                .map(each ->
                    Operand.of(
                        new Column("", each.getColumnExpression()),
                        EncryptedColumn.valuesOf(each.getJdbcMapping())))
                .toList();
        commonTables.put(
            common.getCteTable().getTableExpression(),
            new Derived(names, new Result(assumed, new RowIdentity())));
      }
      Result result = queries.statement(common.getCteDefinition());
      for (int i = 0; common.isRecursive() && i < result.row().size(); i++) {
        CteColumn column = columns.get(i);
        if (derivedInputs.contains(new Column("", column.getColumnExpression()))) {
          // The recursion was checked on the assumption that the column has its declared type.
          rules.requireAlike(
              result.row().get(i), EncryptedColumn.valuesOf(column.getJdbcMapping()), Role.WRITTEN);
        }
        if (common.getCycleColumns() != null && common.getCycleColumns().contains(column)) {
          rules.requireComparable(result.row().get(i));
        }
        if (common.getSearchBySpecifications() != null
            && common.getSearchBySpecifications().stream()
                .anyMatch(each -> each.getCteColumn().equals(column))) {
          rules.requirePlain(result.row().get(i));
        }
      }
      commonTables.put(common.getCteTable().getTableExpression(), new Derived(names, result));
    }
  }

  /** Returns the aliases of the group's own tables. */
  Set<String> group(TableGroup group, RowIdentity identity) {
    Set<String> own = new HashSet<>();
    if (!group.isInitialized()) {
      return own;
    }
    if (!group.isVirtual() && group.getPrimaryTableReference() != null) {
      own.add(table(group.getPrimaryTableReference(), identity));
      for (TableReferenceJoin join : List.copyOf(group.getTableReferenceJoins())) {
        own.add(table(join.getJoinedTableReference(), identity));
        equalities(
            join.getPredicate(),
            (premises, consequence) -> {
              identity.add(premises, consequence);
              premises.forEach(each -> identity.addSameRow(consequence, each));
            });
        queries.expressions().requirePlain(join, join.getPredicate());
      }
    }
    for (TableGroupJoin join :
        Stream.concat(
                group.getNestedTableGroupJoins().stream(), group.getTableGroupJoins().stream())
            .toList()) {
      if (join.getJoinedGroup().isInitialized()) {
        Set<String> joined = group(join.getJoinedGroup(), identity);
        equalities(
            join.getPredicate(),
            (premises, consequence) -> {
              if (join.getJoinType() == SqlAstJoinType.INNER
                  || (join.getJoinType() == SqlAstJoinType.LEFT
                      && joined.contains(consequence.alias()))) {
                identity.add(premises, consequence);
              }
            });
        queries.expressions().requirePlain(join, join.getPredicate());
      }
    }
    if (group.isFetched()) {
      // Its rows become parts of their owners, and are no results.
      own.forEach(alias -> identity.add(Set.of(), Column.wholeRow(alias)));
    }
    return own;
  }

  /** Reports each column that a condition ties to another column, or to a value. */
  static void equalities(@Nullable Predicate condition, BiConsumer<Set<Column>, Column> found) {
    if (condition instanceof Junction all && all.getNature() == Junction.Nature.CONJUNCTION) {
      all.getPredicates().forEach(each -> equalities(each, found));
    } else if (condition instanceof GroupedPredicate grouped) {
      equalities(grouped.getSubPredicate(), found);
    } else if (condition instanceof ComparisonPredicate test
        && test.getOperator() == ComparisonOperator.EQUAL) {
      List<Expression> sides = List.of(test.getLeftHandExpression(), test.getRightHandExpression());
      for (int i = 0; i < 2; i++) {
        if (ExpressionCheck.bare(sides.get(i)) instanceof ColumnReference tied) {
          if (ExpressionCheck.bare(sides.get(1 - i)) instanceof ColumnReference other) {
            found.accept(Set.of(nameOf(other)), nameOf(tied));
          } else if (ExpressionCheck.isValue(sides.get(1 - i))
              && SqlTree.declaredBy(tied) == null) {
            found.accept(Set.of(), nameOf(tied));
          }
        }
      }
    }
  }

  /** Returns its alias. */
  String table(TableReference table, RowIdentity identity) {
    String alias = String.valueOf(table.getIdentificationVariable());
    List<MappedTable> mapped = List.of();
    Derived derived = null;
    if (table instanceof NamedTableReference named) {
      derived = commonTables.get(named.getTableExpression());
      mapped =
          table instanceof UnionTableReference
              ? unit.tables().values().stream()
                  .filter(each ->
                      named
                          .getTableExpression()
                          .matches("(?s)(.* )?" + Pattern.quote(each.name()) + "([ )].*)?"))
                  .toList()
              : Stream.ofNullable(unit.tables().get(named.getTableExpression())).toList();
    } else if (table instanceof QueryPartTableReference query) {
      derived = new Derived(query.getColumnNames(), queries.select(query.getStatement()));
    } else if (table instanceof ValuesTableReference values) {
      derived =
          new Derived(
              values.getColumnNames(),
              new Result(
                  QueryCheck.merged(
                      values.getValuesList().stream()
                          .map(row -> queries.expressions().ofAll(row, row.getExpressions()))
                          .toList()),
                  new RowIdentity()));
    } else {
      SqlTree.childrenOf(table).forEach(child -> queries.expressions().requirePlain(table, child));
    }
    derivedColumns.keySet().removeIf(each -> each.alias().equals(alias));
    tablesByAlias.put(alias, mapped);
    for (MappedTable each : mapped) {
      identity.addTable(alias, each, mapped.size() > 1);
    }
    if (derived != null) {
      List<Operand> row = derived.result().row();
      List<String> names =
          Objects.requireNonNullElse(derived.names(), List.<String>of()).stream()
              .limit(row.size())
              .map(Sql::bare)
              .toList();
      for (int i = 0; i < names.size(); i++) {
        derivedColumns.put(new Column(alias, names.get(i)), row.get(i));
      }
      identity.addDerived(alias, names, row, derived.result().identity());
    }
    return alias;
  }

  Set<String> aliases() {
    return Set.copyOf(tablesByAlias.keySet());
  }

  /** A column of a derived table is what was selected into it, whatever Hibernate has inferred. */
  Operand column(ColumnReference reference) {
    Column name = nameOf(reference);
    if (reference.isColumnExpressionFormula()) {
      fragment(reference.getColumnExpression());
    }
    Operand derived = derivedColumns.get(name);
    if (derived != null) {
      derivedInputs.addAll(derived.inputs());
      return derived.as(name);
    }
    StoredValues values = SqlTree.declaredBy(reference);
    if (values != null) {
      rules.met(values, reference.getColumnExpression());
    }
    return Operand.of(name, values);
  }

  static Column nameOf(ColumnReference reference) {
    return new Column(
        String.valueOf(reference.getQualifier()), Sql.bare(reference.getColumnExpression()));
  }

  /** SQL from a mapping may only test an encrypted column of its own entity for null. */
  void fragment(String sql) {
    tablesByAlias.forEach((alias, tables) -> {
      for (EncryptedColumn column : unit.columns()) {
        if (tables.contains(column.table())
            && Pattern.compile(
                    "\\b"
                        + Pattern.quote(Sql.bare(alias + "." + column.column()))
                        + "\\b(?!\\s+is\\s+(not\\s+)?null)")
                .matcher(Sql.bare(sql))
                .find()) {
          throw MappingCheck.refusal(
              column.attribute(),
              "is in a @Formula, @SQLRestriction or @Filter, which would see its ciphertext",
              "Use a query with a parameter, or do that in Java");
        }
      }
    });
  }
}
