// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.engine.spi.LoadQueryInfluencers;
import org.hibernate.metamodel.mapping.EntityIdentifierMapping;
import org.hibernate.metamodel.mapping.EntityValuedModelPart;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.query.spi.QueryOptions;
import org.hibernate.query.spi.QueryParameterBindings;
import org.hibernate.query.sqm.ComparisonOperator;
import org.hibernate.query.sqm.SetOperator;
import org.hibernate.query.sqm.internal.DomainParameterXref;
import org.hibernate.query.sqm.sql.SqmTranslation;
import org.hibernate.query.sqm.sql.internal.StandardSqmTranslator;
import org.hibernate.query.sqm.tree.SqmStatement;
import org.hibernate.query.sqm.tree.domain.SqmBasicValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmEmbeddedValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmEntityValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.query.sqm.tree.expression.SqmCaseSearched;
import org.hibernate.query.sqm.tree.expression.SqmCoalesce;
import org.hibernate.query.sqm.tree.expression.SqmDistinct;
import org.hibernate.query.sqm.tree.expression.SqmExpression;
import org.hibernate.query.sqm.tree.expression.SqmFunction;
import org.hibernate.query.sqm.tree.from.SqmFrom;
import org.hibernate.query.sqm.tree.insert.SqmInsertStatement;
import org.hibernate.query.sqm.tree.predicate.SqmComparisonPredicate;
import org.hibernate.query.sqm.tree.predicate.SqmInListPredicate;
import org.hibernate.query.sqm.tree.predicate.SqmInSubQueryPredicate;
import org.hibernate.query.sqm.tree.predicate.SqmMemberOfPredicate;
import org.hibernate.query.sqm.tree.predicate.SqmNullnessPredicate;
import org.hibernate.query.sqm.tree.select.SqmDynamicInstantiation;
import org.hibernate.query.sqm.tree.select.SqmJpaCompoundSelection;
import org.hibernate.query.sqm.tree.select.SqmQueryGroup;
import org.hibernate.query.sqm.tree.select.SqmQuerySpec;
import org.hibernate.query.sqm.tree.select.SqmSelectClause;
import org.hibernate.query.sqm.tree.update.SqmAssignment;
import org.hibernate.query.sqm.tree.update.SqmSetClause;
import org.hibernate.sql.ast.SqlAstWalker;
import org.hibernate.sql.ast.spi.SqlAstCreationContext;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.insert.InsertSelectStatement;
import org.hibernate.sql.ast.tree.predicate.ComparisonPredicate;
import org.hibernate.sql.ast.tree.predicate.InListPredicate;
import org.hibernate.sql.ast.tree.predicate.InSubQueryPredicate;
import org.hibernate.sql.ast.tree.predicate.NullnessPredicate;
import org.hibernate.sql.ast.tree.predicate.Predicate;
import org.hibernate.sql.ast.tree.select.QueryGroup;
import org.hibernate.sql.ast.tree.select.QueryPart;
import org.hibernate.sql.ast.tree.select.QuerySpec;
import org.hibernate.sql.ast.tree.select.SelectClause;
import org.hibernate.sql.ast.tree.select.SortSpecification;
import org.hibernate.sql.ast.tree.update.Assignment;
import org.jspecify.annotations.Nullable;

/** Translates a query as Hibernate does, and refuses it if SQL would compute with a ciphertext. */
final class QueryCheck<T extends Statement> extends StandardSqmTranslator<T> {
  private static final String IN_JAVA = "Load the rows, and do that in Java";

  private final SqmStatement<?> query;

  /** The encrypted attributes that the query names, and that no rule has allowed yet. */
  private final List<SqmPath<?>> pending = new ArrayList<>();

  private final Set<Object> ids = Collections.newSetFromMap(new IdentityHashMap<>());

  /** A converter does not know its attribute. */
  private final Map<StoredValues, String> names = new HashMap<>();

  QueryCheck(
      SqmStatement<?> query,
      QueryOptions options,
      DomainParameterXref parameters,
      QueryParameterBindings bindings,
      LoadQueryInfluencers influencers,
      SqlAstCreationContext context,
      boolean deduplicates) {
    super(query, options, parameters, bindings, influencers, context, deduplicates);
    this.query = query;
  }

  @Override
  public SqmTranslation<T> translate() {
    SqmTranslation<T> translation = super.translate();
    if (query instanceof SqmInsertStatement<?> source
        && translation.getSqlAst() instanceof InsertSelectStatement insert) {
      pending.removeAll(source.getInsertionTargetPaths());
      if (insert.getSourceSelectStatement() != null) {
        checkAssigned(
            insert.getTargetColumns(), Operands.selectedBy(insert.getSourceSelectStatement()));
      } else {
        insert
            .getValuesList()
            .forEach(
                row ->
                    checkAssigned(insert.getTargetColumns(), Operands.ofAll(row.getExpressions())));
      }
    }
    refusePending(0);
    return translation;
  }

  @Override
  public Expression visitBasicValuedPath(SqmBasicValuedSimplePath<?> path) {
    return noted(path, super.visitBasicValuedPath(path));
  }

  @Override
  public Expression visitEmbeddableValuedPath(SqmEmbeddedValuedSimplePath<?> path) {
    return noted(path, super.visitEmbeddableValuedPath(path));
  }

  private Expression noted(SqmPath<?> path, Expression sql) {
    if (sql.getExpressionType() instanceof EntityIdentifierMapping) {
      ids.add(path);
    }
    for (StoredValues values : Operands.encryptedIn(Operands.of(sql))) {
      pending.add(path);
      names.put(
          values, values instanceof AttributeCipher cipher ? cipher.attribute() : nameOf(path));
    }
    return sql;
  }

  private static String nameOf(SqmPath<?> path) {
    return path.getNavigablePath().getFullPath().replaceAll("\\([^)]*\\)", "");
  }

  private List<SqmPath<?>> since(int mark) {
    return pending.subList(mark, pending.size());
  }

  private void refusePending(int mark) {
    if (pending.size() > mark) {
      throw MappingCheck.refusal(
          nameOf(pending.get(mark)),
          "cannot be sorted, matched or passed to a function in a query",
          IN_JAVA);
    }
  }

  @Override
  public SelectClause visitSelectClause(SqmSelectClause clause) {
    int mark = pending.size();
    SelectClause sql = super.visitSelectClause(clause);
    if (pending.size() > mark) {
      clause
          .getSelections()
          .forEach(each -> since(mark).removeAll(resultsOf(each.getSelectableNode())));
    }
    return sql;
  }

  /** The nodes whose values reach the caller unchanged. */
  private static List<?> resultsOf(@Nullable Object node) {
    Stream<?> parts;
    if (node instanceof SqmDynamicInstantiation<?> call) {
      parts = call.getArguments().stream().map(each -> each.getSelectableNode());
    } else if (node instanceof SqmJpaCompoundSelection<?> tuple) {
      parts = tuple.getSelectionItems().stream();
    } else if (node instanceof SqmCaseSearched<?> choice) {
      parts =
          Stream.concat(
              choice.getWhenFragments().stream().map(each -> each.getResult()),
              Stream.ofNullable(choice.getOtherwise()));
    } else if (node instanceof SqmCoalesce<?> coalesce) {
      parts = coalesce.getArguments().stream();
    } else if (node instanceof SqmFunction<?> call && call.getFunctionName().equals("coalesce")) {
      parts = call.getArguments().stream();
    } else {
      return Stream.ofNullable(node).toList();
    }
    return parts.flatMap(each -> resultsOf(each).stream()).toList();
  }

  @Override
  public Expression visitFunction(SqmFunction<?> function) {
    int mark = pending.size();
    Expression sql = super.visitFunction(function);
    if (pending.size() > mark && function.getFunctionName().equals("count")) {
      if (function.getArguments().get(0) instanceof SqmDistinct<?> distinct) {
        requireComparable(Operands.of((Expression) distinct.getExpression().accept(this)));
        since(mark).removeAll(List.of(distinct.getExpression()));
      }
      since(mark).removeAll(function.getArguments());
    }
    if (!function.getFunctionName().equals("coalesce")) {
      refusePending(mark);
    }
    return sql;
  }

  @Override
  public NullnessPredicate visitIsNullPredicate(SqmNullnessPredicate predicate) {
    int mark = pending.size();
    NullnessPredicate sql = super.visitIsNullPredicate(predicate);
    since(mark).removeAll(resultsOf(predicate.getExpression()));
    return sql;
  }

  @Override
  public List<Expression> visitGroupByClause(List<SqmExpression<?>> clause) {
    int mark = pending.size();
    List<Expression> sql = super.visitGroupByClause(clause);
    since(mark).removeAll(clause);
    if (clause.stream().noneMatch(this::identifiesRow)) {
      requireComparable(Operands.ofAll(sql));
    }
    return sql;
  }

  @Override
  public QuerySpec visitQuerySpec(SqmQuerySpec<?> spec) {
    int mark = pending.size();
    QuerySpec sql = super.visitQuerySpec(spec);
    refusePending(mark);
    checkPart(spec, sql, spec.isDistinct());
    return sql;
  }

  @Override
  public QueryGroup visitQueryGroup(SqmQueryGroup<?> group) {
    int mark = pending.size();
    QueryGroup sql = super.visitQueryGroup(group);
    refusePending(mark);
    checkPart(group.getFirstQuerySpec(), sql, group.getSetOperator() != SetOperator.UNION_ALL);
    return sql;
  }

  private void checkPart(SqmQuerySpec<?> first, QueryPart sql, boolean comparesRows) {
    if (names.isEmpty()) {
      return;
    }
    if (comparesRows
        && first.getSelectClause().getSelections().stream()
            .flatMap(each -> resultsOf(each.getSelectableNode()).stream())
            .noneMatch(this::identifiesRow)) {
      requireComparable(Operands.selectedBy(sql));
    }
    if (sql.hasSortSpecifications()) {
      List<Expression> sorted =
          sql.getSortSpecifications().stream().map(SortSpecification::getSortExpression).toList();
      for (StoredValues values : Operands.encryptedIn(Operands.ofAll(sorted))) {
        throw refusal(values, "cannot be sorted in a query", IN_JAVA);
      }
    }
  }

  /** Then a ciphertext is compared only with itself. */
  private boolean identifiesRow(Object node) {
    return node instanceof SqmFrom<?, ?>
        || node instanceof SqmEntityValuedSimplePath<?>
        || ids.contains(node);
  }

  private void requireComparable(List<Expression> operands) {
    for (StoredValues values : Operands.encryptedIn(operands)) {
      if (!values.isComparable()) {
        throw refusal(
            values,
            "cannot be compared, because equal values have different ciphertexts",
            MappingCheck.SEARCHABLE);
      }
    }
  }

  @Override
  public ComparisonPredicate visitComparisonPredicate(SqmComparisonPredicate predicate) {
    int mark = pending.size();
    ComparisonPredicate sql = super.visitComparisonPredicate(predicate);
    if (names.isEmpty()) {
      return sql;
    }
    Expression left = sql.getLeftHandExpression();
    Expression right = sql.getRightHandExpression();
    boolean isEquality =
        sql.getOperator() == ComparisonOperator.EQUAL
            || sql.getOperator() == ComparisonOperator.NOT_EQUAL;
    if (!isEquality) {
      for (StoredValues values : Operands.encryptedIn(Operands.ofAll(List.of(left, right)))) {
        throw refusal(values, "can at most be tested with =, <> and in", IN_JAVA);
      }
    }
    boolean isReversed = Operands.isValue(Operands.of(left).get(0));
    Expression column = isReversed ? right : left;
    List<Expression> forms = checkEqual(mark, column, List.of(isReversed ? left : right));
    if (forms.size() == 1) {
      return sql;
    }
    InListPredicate either =
        new InListPredicate(
            column,
            forms,
            sql.getOperator() == ComparisonOperator.NOT_EQUAL,
            sql.getExpressionType());
    // This method must return a comparison. It is rendered as the list.
    return new ComparisonPredicate(left, sql.getOperator(), right, sql.getExpressionType()) {
      @Override
      public void accept(SqlAstWalker walker) {
        either.accept(walker);
      }
    };
  }

  @Override
  public Predicate visitInListPredicate(SqmInListPredicate<?> predicate) {
    int mark = pending.size();
    Predicate sql = super.visitInListPredicate(predicate);
    if (names.isEmpty() || !(sql instanceof InListPredicate list)) {
      return sql;
    }
    List<Expression> forms = checkEqual(mark, list.getTestExpression(), list.getListExpressions());
    return forms.size() == list.getListExpressions().size()
        ? list
        : new InListPredicate(
            list.getTestExpression(), forms, list.isNegated(), list.getExpressionType());
  }

  @Override
  public InSubQueryPredicate visitInSubQueryPredicate(SqmInSubQueryPredicate<?> predicate) {
    int mark = pending.size();
    InSubQueryPredicate sql = super.visitInSubQueryPredicate(predicate);
    if (!names.isEmpty()) {
      checkEqual(mark, sql.getTestExpression(), List.of(sql.getSubQuery()));
    }
    return sql;
  }

  @Override
  public Predicate visitMemberOfPredicate(SqmMemberOfPredicate predicate) {
    Predicate sql = super.visitMemberOfPredicate(predicate);
    if (determineValueMapping(predicate.getPluralPath()) instanceof PluralAttributeMapping plural
        && !(plural.getElementDescriptor() instanceof EntityValuedModelPart)) {
      plural
          .getElementDescriptor()
          .forEachJdbcType(
              (index, mapping) -> {
                if (EncryptedColumn.valuesOf(mapping) != null) {
                  throw MappingCheck.refusal(
                      nameOf(predicate.getPluralPath()),
                      "cannot be tested with member of",
                      "Join the collection, and test a searchable attribute with =");
                }
              });
    }
    return sql;
  }

  /**
   * Allows a test for equality, and returns the candidates in all forms that the table may have.
   */
  private List<Expression> checkEqual(int mark, Expression tested, List<Expression> candidates) {
    List<Expression> own = Operands.of(tested);
    List<Expression> all =
        Stream.concat(own.stream(), Operands.ofAll(candidates).stream()).toList();
    if (Operands.encryptedIn(all).isEmpty()) {
      return candidates;
    }
    List<Expression> forms = new ArrayList<>(candidates);
    boolean hasTwoForms =
        own.size() == 1
            && Operands.valuesOf(own.get(0)) instanceof AttributeCipher cipher
            && cipher.hasTwoForms();
    for (Expression candidate : candidates) {
      List<Expression> other = Operands.of(candidate);
      if (hasTwoForms && Operands.isValue(other.get(0))) {
        forms.add(
            Operands.otherForm(
                other.get(0), Objects.requireNonNull(Operands.mappingOf(own.get(0)))));
      } else {
        requireComparable(all);
      }
      requireAlike(own, other);
    }
    since(mark).clear();
    return forms;
  }

  /** Otherwise the database would compare or store a plaintext as if it were a ciphertext. */
  private void requireAlike(List<? extends Expression> left, List<Expression> right) {
    for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
      List<Expression> pair = List.of(left.get(i), right.get(i));
      for (StoredValues values : Operands.encryptedIn(pair)) {
        if (!pair.stream()
            .allMatch(
                each ->
                    Operands.isNull(each)
                        || (Operands.isPlain(each) && Operands.isAlike(values, each)))) {
          throw refusal(values, "meets a value that is not encrypted like it", "Use a parameter");
        }
      }
    }
  }

  @Override
  public List<Assignment> visitSetClause(SqmSetClause clause) {
    int mark = pending.size();
    List<Assignment> sql = super.visitSetClause(clause);
    for (SqmAssignment<?> each : clause.getAssignments()) {
      since(mark).removeAll(List.of(each.getTargetPath()));
      since(mark).removeAll(resultsOf(each.getValue()));
    }
    sql.forEach(
        each ->
            checkAssigned(
                each.getAssignable().getColumnReferences(), Operands.of(each.getAssignedValue())));
    return sql;
  }

  /** The converters have always let a statement copy a ciphertext. */
  private void checkAssigned(List<ColumnReference> targets, List<Expression> values) {
    for (int i = 0; i < Math.min(targets.size(), values.size()); i++) {
      if (Operands.valuesOf(targets.get(i)) instanceof AttributeCipher cipher
          && cipher.hasTwoForms()
          && !Operands.isNull(values.get(i))) {
        throw refusal(
            cipher,
            "cannot be set by a bulk statement during its migration",
            "Change the entities");
      }
      if (!(Operands.valuesOf(targets.get(i)) instanceof ConvertedValues)) {
        requireAlike(targets.subList(i, i + 1), values.subList(i, i + 1));
      }
    }
  }

  private RuntimeException refusal(StoredValues values, String problem, String advice) {
    String name =
        values instanceof AttributeCipher cipher
            ? cipher.attribute()
            : names.getOrDefault(values, "in this query");
    return MappingCheck.refusal(name, problem, advice);
  }
}
