// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.spring.jpa.CheckedStatement.Role;
import io.quorumkeep.spring.jpa.RowIdentity.Column;
import java.util.ArrayList;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.query.sqm.ComparisonOperator;
import org.hibernate.query.sqm.SetOperator;
import org.hibernate.sql.ast.SqlAstJoinType;
import org.hibernate.sql.ast.spi.SqlSelection;
import org.hibernate.sql.ast.tree.AbstractMutationStatement;
import org.hibernate.sql.ast.tree.AbstractUpdateOrDeleteStatement;
import org.hibernate.sql.ast.tree.MutationStatement;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.cte.CteColumn;
import org.hibernate.sql.ast.tree.cte.CteContainer;
import org.hibernate.sql.ast.tree.cte.CteStatement;
import org.hibernate.sql.ast.tree.delete.DeleteStatement;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.SqlSelectionExpression;
import org.hibernate.sql.ast.tree.from.NamedTableReference;
import org.hibernate.sql.ast.tree.from.QueryPartTableReference;
import org.hibernate.sql.ast.tree.from.TableGroup;
import org.hibernate.sql.ast.tree.from.TableGroupJoin;
import org.hibernate.sql.ast.tree.from.TableReference;
import org.hibernate.sql.ast.tree.from.TableReferenceJoin;
import org.hibernate.sql.ast.tree.from.UnionTableReference;
import org.hibernate.sql.ast.tree.from.ValuesTableReference;
import org.hibernate.sql.ast.tree.insert.ConflictClause;
import org.hibernate.sql.ast.tree.insert.InsertSelectStatement;
import org.hibernate.sql.ast.tree.predicate.ComparisonPredicate;
import org.hibernate.sql.ast.tree.predicate.GroupedPredicate;
import org.hibernate.sql.ast.tree.predicate.Junction;
import org.hibernate.sql.ast.tree.predicate.Predicate;
import org.hibernate.sql.ast.tree.select.QueryGroup;
import org.hibernate.sql.ast.tree.select.QueryPart;
import org.hibernate.sql.ast.tree.select.QuerySpec;
import org.hibernate.sql.ast.tree.select.SelectStatement;
import org.hibernate.sql.ast.tree.select.SortSpecification;
import org.hibernate.sql.ast.tree.update.Assignment;
import org.hibernate.sql.ast.tree.update.UpdateStatement;
import org.jspecify.annotations.Nullable;

/**
 * Checks the finished SQL tree of a statement, so that it gives what it would give on plaintext.
 * This class has the clauses, and {@link ExpressionCheck} what is in them.
 */
final class QueryCheck {
  private final PersistenceUnit unit;
  private final CheckedStatement rules;
  private final ExpressionCheck expressions;
  private final Map<String, List<MappedTable>> tablesByAlias = new HashMap<>();
  private final Map<Column, Operand> derivedColumns = new HashMap<>();
  private final Map<String, Derived> commonTables = new HashMap<>();
  private final Set<Object> checked = Collections.newSetFromMap(new IdentityHashMap<>());

  private final Set<Column> derivedInputs = new HashSet<>();
  private int queriesMet;

  /** What a query selects. */
  record Result(List<Operand> row, RowIdentity identity) {}

  private record Derived(List<String> names, Result result) {}

  private QueryCheck(PersistenceUnit unit) {
    this.unit = unit;
    this.rules = new CheckedStatement(unit);
    this.expressions = new ExpressionCheck(unit, this, rules);
  }

  /** Refuses the statement, or makes its lookups find all forms of a value. */
  static CheckedStatement run(PersistenceUnit unit, Statement statement) {
    QueryCheck check = new QueryCheck(unit);
    List<Operand> row = check.statement(statement).row();
    if (statement instanceof SelectStatement select) {
      check.requireReadable(
          row, select.getQueryPart().getFirstQuerySpec().getSelectClause().getSqlSelections());
    }
    return check.rules;
  }

  /** Hibernate reads each result by the type that it has inferred for the first query. */
  private void requireReadable(List<Operand> row, List<SqlSelection> selections) {
    if (row.size() != selections.size()) {
      row.forEach(rules::requirePlain);
      return;
    }
    for (int i = 0; i < row.size(); i++) {
      StoredValues reader = SqlTree.declaredBy(selections.get(i).getExpression());
      Operand result = row.get(i).readBy(reader);
      rules.requireAlike(
          result,
          reader,
          reader instanceof AttributeCipher cipher && cipher.allowsLookups()
              ? Role.COMPARED
              : Role.WRITTEN);
    }
  }

  private Result statement(Statement statement) {
    if (statement instanceof SelectStatement select) {
      return select(select);
    }
    AbstractMutationStatement mutation = (AbstractMutationStatement) statement;
    RowIdentity identity = new RowIdentity();
    commonTables(mutation);
    table(mutation.getTargetTable(), identity);
    if (mutation instanceof AbstractUpdateOrDeleteStatement restricted) {
      restricted.getFromClause().getRoots().forEach(root -> group(root, identity));
      expressions.requirePlain(mutation, restricted.getRestriction());
    }
    if (mutation instanceof UpdateStatement update) {
      update(update, update.getAssignments());
    } else if (mutation instanceof InsertSelectStatement insert) {
      insert(insert);
    } else if (!(mutation instanceof DeleteStatement)) {
      SqlTree.childrenOf(mutation).forEach(child -> expressions.requirePlain(mutation, child));
    }
    return new Result(expressions.ofAll(mutation, mutation.getReturningColumns()), identity);
  }

  private void insert(InsertSelectStatement insert) {
    if (insert.getSourceSelectStatement() != null) {
      assign(
          insert.getTargetColumns(),
          part(insert.getSourceSelectStatement()).row(),
          /* hasSubquery= */ true);
    } else {
      insert
          .getValuesList()
          .forEach(
              values ->
                  assign(
                      insert.getTargetColumns(),
                      expressions.ofAll(values, values.getExpressions()),
                      /* hasSubquery= */ true));
    }
    Set<String> given = namesOf(insert.getTargetColumns());
    for (EncryptedColumn column : columnsOf(insert)) {
      if (column.access().hasDefault() && !given.contains(Sql.bare(column.column()))) {
        throw MappingCheck.refusal(
            column.attribute(),
            "would get its column's default, which is not encrypted",
            "Insert it as a parameter");
      }
    }
    ConflictClause conflict = insert.getConflictClause();
    if (conflict != null) {
      update(insert, conflict.getAssignments());
      expressions.requirePlain(conflict, conflict.getPredicate());
    }
  }

  private void update(MutationStatement statement, List<Assignment> assignments) {
    Set<String> assigned = new HashSet<>();
    for (Assignment each : assignments) {
      int before = queriesMet;
      List<Operand> values = expressions.of(each, each.getAssignedValue());
      assign(each.getAssignable().getColumnReferences(), values, queriesMet > before);
      assigned.addAll(namesOf(each.getAssignable().getColumnReferences()));
    }
    for (EncryptedColumn column : columnsOf(statement)) {
      if (column.values() instanceof AttributeCipher cipher
          && cipher.allowsLookups()
          && !assigned.contains(Sql.bare(column.column()))) {
        rules.beforeEachExecution(
            view -> {
              if (!cipher.hasOneForm(view)
                  && !Collections.disjoint(
                      assigned, unit.uniqueIndexes().columnsWith(column, view.connection()))) {
                throw cipher.refusal(
                    "is being rewritten, so its unique index could"
                        + " miss a duplicate of this statement",
                    "Change the entities");
              }
            });
      }
    }
  }

  private List<EncryptedColumn> columnsOf(MutationStatement statement) {
    return unit.columns().stream()
        .filter(each -> each.table().name().equals(statement.getTargetTable().getTableExpression()))
        .toList();
  }

  private static Set<String> namesOf(List<ColumnReference> columns) {
    return columns.stream()
        .map(each -> Sql.bare(each.getColumnExpression()))
        .collect(Collectors.toSet());
  }

  private void assign(List<ColumnReference> targets, List<Operand> values, boolean hasSubquery) {
    for (int i = 0; i < targets.size(); i++) {
      Operand value =
          targets.size() == values.size()
              ? values.get(i)
              : values.stream().reduce(Operand.NULL, Operand::or);
      StoredValues target = SqlTree.declaredBy(targets.get(i));
      if (target != null) {
        rules.met(target, targets.get(i).getColumnExpression());
      }
      rules.requireAlike(value, target, Role.WRITTEN);
      Column own = nameOf(targets.get(i));
      boolean staysInItsRow =
          Set.of(own, new Column("excluded", own.name())).containsAll(value.inputs())
              && !hasSubquery;
      if (target instanceof AttributeCipher cipher && cipher.isSearchable() && !staysInItsRow) {
        // A copy could bring a former form into a row that reEncrypt has passed.
        rules.requireComparable(value);
      }
    }
  }

  Result select(SelectStatement select) {
    commonTables(select);
    return part(select.getQueryPart());
  }

  private void commonTables(CteContainer container) {
    for (CteStatement common : container.getCteStatements().values()) {
      if (!checked.add(common)) {
        continue;
      }
      List<CteColumn> columns = common.getCteTable().getCteColumns();
      List<String> names = columns.stream().map(CteColumn::getColumnExpression).toList();
      if (common.isRecursive()) {
        List<Operand> assumed =
            columns.stream()
                .map(
                    each ->
                        Operand.of(
                            new Column("", each.getColumnExpression()),
                            EncryptedColumn.valuesOf(each.getJdbcMapping())))
                .toList();
        commonTables.put(
            common.getCteTable().getTableExpression(),
            new Derived(names, new Result(assumed, new RowIdentity())));
      }
      Result result = statement(common.getCteDefinition());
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

  Result part(QueryPart part) {
    queriesMet++;
    Result result =
        part instanceof QueryGroup group ? combination(group) : specification((QuerySpec) part);
    for (SortSpecification sort :
        part.hasSortSpecifications()
            ? part.getSortSpecifications()
            : List.<SortSpecification>of()) {
      expressions.requirePlain(sort, sort.getSortExpression());
      if (part instanceof QueryGroup
          && sort.getSortExpression() instanceof SqlSelectionExpression reference) {
        rules.requirePlain(result.row().get(reference.getSelection().getValuesArrayPosition()));
      }
    }
    expressions.requirePlain(part, part.getOffsetClauseExpression());
    expressions.requirePlain(part, part.getFetchClauseExpression());
    return result;
  }

  private Result combination(QueryGroup group) {
    List<Result> parts = group.getQueryParts().stream().map(this::part).toList();
    if (parts.size() == 1) {
      return parts.get(0);
    }
    List<Operand> row = new ArrayList<>(merged(parts.stream().map(Result::row).toList()));
    for (int i = 0; group.getSetOperator() != SetOperator.UNION_ALL && i < row.size(); i++) {
      Set<@Nullable Object> cells = new HashSet<>();
      for (Result part : parts) {
        cells.add(
            i < part.row().size() ? part.identity().cellOf(part.row(), part.row().get(i)) : null);
      }
      if (isAlwaysNull(group.getSetOperator(), parts, i)) {
        rules.use(row.set(i, Operand.NULL), Role.PRESENCE, null);
      } else if (cells.size() > 1 || cells.contains(null)) {
        compareRows(row.get(i));
      }
    }
    return new Result(row, new RowIdentity());
  }

  private static boolean isAlwaysNull(SetOperator operator, List<Result> parts, int position) {
    int deciding =
        switch (operator) {
          case INTERSECT, INTERSECT_ALL -> parts.size();
          case EXCEPT, EXCEPT_ALL -> 1;
          default -> 0;
        };
    return parts.stream()
        .limit(deciding)
        .anyMatch(part -> position < part.row().size() && part.row().get(position).isNull());
  }

  private void compareRows(Operand operand) {
    if (operand.isEncrypted()) {
      rules.requireComparable(operand);
    } else if (operand.parameters().size() > 1) {
      // Encryption could make equal parameters differ.
      rules.requirePlain(operand);
    }
  }

  private static List<Operand> merged(List<List<Operand>> rows) {
    return IntStream.range(0, rows.stream().mapToInt(List::size).max().orElse(0))
        .mapToObj(
            i ->
                rows.stream()
                    .filter(row -> i < row.size())
                    .map(row -> row.get(i))
                    .reduce(Operand.NULL, Operand::or))
        .toList();
  }

  private Result specification(QuerySpec query) {
    RowIdentity identity = new RowIdentity();
    query.getFromClause().getRoots().forEach(root -> group(root, identity));
    equalities(query.getWhereClauseRestrictions(), identity::add);
    expressions.requirePlain(query, query.getWhereClauseRestrictions());
    expressions.requirePlain(query, query.getHavingClauseRestrictions());
    List<Operand> row = expressions.ofAll(query, query.getSelectClause().getSqlSelections());
    List<Operand> keys = expressions.ofAll(query, query.getGroupByClauseExpressions());
    for (List<Operand> compared :
        query.getSelectClause().isDistinct() ? List.of(keys, row) : List.of(keys)) {

      for (Operand each : compared) {
        if (!each.isEncrypted() || !identity.determines(compared, each)) {
          compareRows(each);
        }
      }
    }
    return new Result(row, identity);
  }

  /** Returns the aliases of the group's own tables. */
  private Set<String> group(TableGroup group, RowIdentity identity) {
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
        expressions.requirePlain(join, join.getPredicate());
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
        expressions.requirePlain(join, join.getPredicate());
      }
    }
    if (group.isFetched()) {
      // Its rows become parts of their owners, and are no results.
      own.forEach(alias -> identity.add(Set.of(), Column.wholeRow(alias)));
    }
    return own;
  }

  /** Reports each column that a condition ties to another column, or to a value. */
  private static void equalities(
      @Nullable Predicate condition, BiConsumer<Set<Column>, Column> found) {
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
  private String table(TableReference table, RowIdentity identity) {
    String alias = String.valueOf(table.getIdentificationVariable());
    List<MappedTable> mapped = List.of();
    Derived derived = null;
    if (table instanceof NamedTableReference named) {
      derived = commonTables.get(named.getTableExpression());
      mapped =
          table instanceof UnionTableReference
              ? unit.tables().values().stream()
                  .filter(
                      each ->
                          named
                              .getTableExpression()
                              .matches("(?s)(.* )?" + Pattern.quote(each.name()) + "([ )].*)?"))
                  .toList()
              : Stream.ofNullable(unit.tables().get(named.getTableExpression())).toList();
    } else if (table instanceof QueryPartTableReference query) {
      derived = new Derived(query.getColumnNames(), select(query.getStatement()));
    } else if (table instanceof ValuesTableReference values) {
      derived =
          new Derived(
              values.getColumnNames(),
              new Result(
                  merged(
                      values.getValuesList().stream()
                          .map(row -> expressions.ofAll(row, row.getExpressions()))
                          .toList()),
                  new RowIdentity()));
    } else {
      SqlTree.childrenOf(table).forEach(child -> expressions.requirePlain(table, child));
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

  private static Column nameOf(ColumnReference reference) {
    return new Column(
        String.valueOf(reference.getQualifier()), Sql.bare(reference.getColumnExpression()));
  }

  /** SQL from a mapping may only test an encrypted column of its own entity for null. */
  void fragment(String sql) {
    tablesByAlias.forEach(
        (alias, tables) -> {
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
