// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.spring.jpa.CheckedStatement.Role;
import io.quorumkeep.spring.jpa.RowIdentity.Column;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.query.sqm.SetOperator;
import org.hibernate.sql.ast.spi.SqlSelection;
import org.hibernate.sql.ast.tree.AbstractMutationStatement;
import org.hibernate.sql.ast.tree.AbstractUpdateOrDeleteStatement;
import org.hibernate.sql.ast.tree.MutationStatement;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.delete.DeleteStatement;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.SqlSelectionExpression;
import org.hibernate.sql.ast.tree.insert.ConflictClause;
import org.hibernate.sql.ast.tree.insert.InsertSelectStatement;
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
 * This class has the clauses, {@link SourceCheck} the tables, and {@link ExpressionCheck} the
 * expressions.
 */
final class QueryCheck {
  private final PersistenceUnit unit;
  private final CheckedStatement rules;
  private final ExpressionCheck expressions;
  private final SourceCheck sources;
  private int queriesMet;

  /** What a query selects. */
  record Result(List<Operand> row, RowIdentity identity) {}

  private QueryCheck(PersistenceUnit unit) {
    this.unit = unit;
    this.rules = new CheckedStatement(unit);
    this.sources = new SourceCheck(unit, this, rules);
    this.expressions = new ExpressionCheck(unit, this, sources, rules);
  }

  ExpressionCheck expressions() {
    return expressions;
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

  Result statement(Statement statement) {
    if (statement instanceof SelectStatement select) {
      return select(select);
    }
    AbstractMutationStatement mutation = (AbstractMutationStatement) statement;
    RowIdentity identity = new RowIdentity();
    sources.commonTables(mutation);
    sources.table(mutation.getTargetTable(), identity);
    if (mutation instanceof AbstractUpdateOrDeleteStatement restricted) {
      restricted.getFromClause().getRoots().forEach(root -> sources.group(root, identity));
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
          .forEach(values ->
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
        rules.beforeEachExecution(view -> {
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
      Column own = SourceCheck.nameOf(targets.get(i));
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
    sources.commonTables(select);
    return part(select.getQueryPart());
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

  static List<Operand> merged(List<List<Operand>> rows) {
    return IntStream.range(0, rows.stream().mapToInt(List::size).max().orElse(0))
        .mapToObj(i ->
            rows.stream()
                .filter(row -> i < row.size())
                .map(row -> row.get(i))
                .reduce(Operand.NULL, Operand::or))
        .toList();
  }

  private Result specification(QuerySpec query) {
    RowIdentity identity = new RowIdentity();
    query.getFromClause().getRoots().forEach(root -> sources.group(root, identity));
    SourceCheck.equalities(query.getWhereClauseRestrictions(), identity::add);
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
}
