// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.spring.jpa.CheckedStatement.Role;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.persister.internal.SqlFragmentPredicate;
import org.hibernate.query.sqm.ComparisonOperator;
import org.hibernate.query.sqm.sql.internal.AsWrappedExpression;
import org.hibernate.query.sqm.sql.internal.SqmParameterInterpretation;
import org.hibernate.query.sqm.sql.internal.SqmPathInterpretation;
import org.hibernate.sql.ast.spi.SqlSelection;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.AggregateFunctionExpression;
import org.hibernate.sql.ast.tree.expression.AliasedExpression;
import org.hibernate.sql.ast.tree.expression.Any;
import org.hibernate.sql.ast.tree.expression.CaseSearchedExpression;
import org.hibernate.sql.ast.tree.expression.CaseSimpleExpression;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Distinct;
import org.hibernate.sql.ast.tree.expression.Every;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.FunctionExpression;
import org.hibernate.sql.ast.tree.expression.JdbcParameter;
import org.hibernate.sql.ast.tree.expression.Literal;
import org.hibernate.sql.ast.tree.expression.ModifiedSubQueryExpression;
import org.hibernate.sql.ast.tree.expression.SelfRenderingSqlFragmentExpression;
import org.hibernate.sql.ast.tree.expression.SqlSelectionExpression;
import org.hibernate.sql.ast.tree.expression.SqlTuple;
import org.hibernate.sql.ast.tree.predicate.ComparisonPredicate;
import org.hibernate.sql.ast.tree.predicate.ExistsPredicate;
import org.hibernate.sql.ast.tree.predicate.FilterPredicate;
import org.hibernate.sql.ast.tree.predicate.GroupedPredicate;
import org.hibernate.sql.ast.tree.predicate.InArrayPredicate;
import org.hibernate.sql.ast.tree.predicate.InListPredicate;
import org.hibernate.sql.ast.tree.predicate.InSubQueryPredicate;
import org.hibernate.sql.ast.tree.predicate.Junction;
import org.hibernate.sql.ast.tree.predicate.NegatedPredicate;
import org.hibernate.sql.ast.tree.predicate.NullnessPredicate;
import org.hibernate.sql.ast.tree.predicate.Predicate;
import org.hibernate.sql.ast.tree.select.QueryPart;
import org.hibernate.sql.ast.tree.select.SelectStatement;
import org.jspecify.annotations.Nullable;

/**
 * Follows ciphertexts through expressions and predicates. It allows the nodes that pass a value on
 * unchanged, test it for null, or test a searchable one for equality. Every other node, known or
 * not, must have only plaintext below it.
 */
final class ExpressionCheck {
  /** PostgreSQL takes 65,535. A longer list gets one form of each value. */
  private static final int MAX_LOOKUP_PARAMETERS = 30_000;

  private final PersistenceUnit unit;
  private final QueryCheck queries;
  private final SourceCheck sources;
  private final CheckedStatement rules;
  private final Deque<Object> parents = new ArrayDeque<>();
  private final List<RowIdentity.Column> columnsMet = new ArrayList<>();

  ExpressionCheck(
      PersistenceUnit unit, QueryCheck queries, SourceCheck sources, CheckedStatement rules) {
    this.unit = unit;
    this.queries = queries;
    this.sources = sources;
    this.rules = rules;
  }

  void requirePlain(Object parent, @Nullable Object node) {
    of(parent, node).forEach(rules::requirePlain);
  }

  /** One operand, or several for a tuple. */
  List<Operand> of(Object parent, @Nullable Object node) {
    if (node == null) {
      return List.of(Operand.NULL);
    }
    parents.push(parent);
    List<Operand> operands =
        node instanceof Predicate predicate ? predicate(predicate) : expression(node);
    parents.pop();
    return operands;
  }

  List<Operand> ofAll(Object parent, List<?> nodes) {
    List<Operand> all = new ArrayList<>();
    nodes.forEach(each -> all.addAll(of(parent, each)));
    return all;
  }

  private List<Operand> expression(Object node) {
    Object inner = unwrapped(node);
    if (inner != null) {
      return of(node, inner);
    }
    if (node instanceof SqlTuple tuple) {
      return ofAll(node, tuple.getExpressions());
    }
    if (node instanceof ColumnReference reference) {
      Operand column = sources.column(reference);
      columnsMet.addAll(column.inputs());
      return List.of(column);
    }
    if (node instanceof Literal literal) {
      return List.of(
          literal.getLiteralValue() == null
              ? Operand.NULL
              : SqlTree.declaredBy(literal) == null ? Operand.PLAIN : Operand.parameter(literal));
    }
    if (node instanceof JdbcParameter parameter) {
      return List.of(Operand.parameter(parameter));
    }
    int mark = columnsMet.size();
    Set<String> outer = sources.aliases();
    List<Operand> results = computed(node);
    Set<RowIdentity.Column> inputs =
        columnsMet.subList(mark, columnsMet.size()).stream()
            .filter(each -> outer.contains(each.alias()))
            .collect(Collectors.toSet());
    return results.stream().map(each -> each.computedFrom(inputs)).toList();
  }

  /** The child of a node that renders nothing but that child. */
  private static @Nullable Object unwrapped(Object node) {
    if (node instanceof SqmParameterInterpretation parameter) {
      return parameter.getResolvedExpression();
    }
    if (node instanceof SqlSelectionExpression reference) {
      return reference.getSelection();
    }
    if (node instanceof SqlSelection selection) {
      return selection.getExpression();
    }
    if (node instanceof SqmPathInterpretation<?>
        || node instanceof AliasedExpression
        || node instanceof AsWrappedExpression<?>) {
      List<Object> children = SqlTree.childrenOf(node);
      return children.size() == 1 ? children.get(0) : null;
    }
    return null;
  }

  static Object bare(Object node) {
    Object inner = unwrapped(node);
    return inner == null ? node : bare(inner);
  }

  private List<Operand> computed(Object node) {
    if (node instanceof SelectStatement subquery) {
      return queries.select(subquery).row();
    }
    if (node instanceof QueryPart subquery) {
      return queries.part(subquery).row();
    }
    if (node instanceof Any
        || node instanceof Every
        || node instanceof ModifiedSubQueryExpression) {
      return ofAll(node, SqlTree.childrenOf(node));
    }
    List<Operand> choices = new ArrayList<>();
    if (node instanceof CaseSearchedExpression choice) {
      for (var when : choice.getWhenFragments()) {
        requirePlain(when, when.getPredicate());
        choices.addAll(of(when, when.getResult()));
      }
      choices.addAll(of(node, choice.getOtherwise()));
    } else if (node instanceof CaseSimpleExpression choice) {
      requirePlain(node, choice.getFixture());
      for (var when : choice.getWhenFragments()) {
        requirePlain(when, when.getCheckValue());
        choices.addAll(of(when, when.getResult()));
      }
      choices.addAll(of(node, choice.getOtherwise()));
    } else if (node instanceof FunctionExpression call
        && "coalesce".equals(call.getFunctionName())) {
      choices.addAll(ofAll(node, call.getArguments()));
    } else if (node instanceof AggregateFunctionExpression call
        && "count".equals(call.getFunctionName())) {
      return count(call);
    } else {
      return other(node);
    }
    return List.of(choices.stream().reduce(Operand.NULL, Operand::or));
  }

  private List<Operand> count(AggregateFunctionExpression call) {
    for (SqlAstNode argument : call.getArguments()) {
      if (argument instanceof Distinct distinct) {
        compareAmongThemselves(of(distinct, distinct.getExpression()));
      } else {
        testForNull(of(call, argument));
      }
    }
    requirePlain(call, call.getFilter());
    return List.of(Operand.PLAIN);
  }

  private List<Operand> other(Object node) {
    if (node instanceof SelfRenderingSqlFragmentExpression fragment) {
      sources.fragment(fragment.getExpression());
    } else if (node instanceof SqlFragmentPredicate fragment) {
      sources.fragment(fragment.getSqlFragment());
    } else if (node instanceof FilterPredicate.FilterFragmentPredicate fragment) {
      sources.fragment(fragment.getSqlFragment());
    }
    for (Object child : SqlTree.childrenOf(node)) {
      // An inner class refers to the node around it.
      if (!parents.contains(child)) {
        requirePlain(node, child);
      }
    }
    return List.of(Operand.PLAIN);
  }

  private List<Operand> predicate(Predicate node) {
    if (node instanceof NullnessPredicate test) {
      testForNull(of(node, test.getExpression()));
    } else if (node instanceof ExistsPredicate test) {
      testForNull(of(node, test.getExpression()));
    } else if (node instanceof ComparisonPredicate test
        && (test.getOperator() == ComparisonOperator.EQUAL
            || test.getOperator() == ComparisonOperator.NOT_EQUAL)) {
      boolean isReversed = isValue(test.getLeftHandExpression());
      equal(
          node,
          isReversed ? test.getRightHandExpression() : test.getLeftHandExpression(),
          List.of(isReversed ? test.getLeftHandExpression() : test.getRightHandExpression()),
          test.getOperator() == ComparisonOperator.NOT_EQUAL);
    } else if (node instanceof InListPredicate test) {
      equal(node, test.getTestExpression(), test.getListExpressions(), test.isNegated());
    } else if (node instanceof InSubQueryPredicate test) {
      equal(node, test.getTestExpression(), List.of(test.getSubQuery()), test.isNegated());
    } else if (node instanceof InArrayPredicate test) {
      Operand tested = of(node, test.getTestExpression()).get(0);
      if (tested.isEncrypted()
          && tested.encrypted().get(0) instanceof AttributeCipher cipher
          && cipher.allowsLookups()) {
        rules.use(Operand.parameter(test.getArrayParameter()), Role.ARRAY, cipher);
      } else {
        rules.requirePlain(tested);
      }
    } else {
      return other(node);
    }
    return List.of(Operand.PLAIN);
  }

  private void testForNull(List<Operand> operands) {
    operands.forEach(each -> rules.use(each, Role.PRESENCE, null));
  }

  private void compareAmongThemselves(List<Operand> operands) {
    for (Operand operand : operands) {
      if (operand.isEncrypted()) {
        rules.requireComparable(operand);
      } else {
        rules.requirePlain(operand);
      }
    }
  }

  static boolean isValue(Expression expression) {
    return bare(expression) instanceof JdbcParameter || bare(expression) instanceof Literal;
  }

  private void equal(
      Predicate test, Expression tested, List<? extends Expression> candidates, boolean isNegated) {
    List<Operand> left = of(test, tested);
    if (left.size() == 1
        && left.get(0).isEncrypted()
        && lookUp(test, tested, left.get(0), candidates, isNegated)) {
      return;
    }
    if (left.stream().anyMatch(Operand::isEncrypted)
        && candidates.size() == 1
        && bare(tested) instanceof SqlTuple one
        && bare(candidates.get(0)) instanceof SqlTuple other
        && one.getExpressions().size() == other.getExpressions().size()
        && compareEach(test, one, other, isNegated)) {
      return;
    }
    for (Expression candidate : candidates) {
      List<Operand> right = of(test, candidate);
      if (left.size() == right.size()) {
        compareAmongThemselves(
            IntStream.range(0, left.size()).mapToObj(i -> left.get(i).or(right.get(i))).toList());
      } else {
        Stream.concat(left.stream(), right.stream()).forEach(rules::requirePlain);
      }
    }
  }

  /** Turns a comparison of tuples into one of their parts, each of which can then be a lookup. */
  private boolean compareEach(Predicate test, SqlTuple one, SqlTuple other, boolean isNegated) {
    Junction all = new Junction(Junction.Nature.CONJUNCTION, test.getExpressionType());
    for (int i = 0; i < one.getExpressions().size(); i++) {
      all.add(
          new ComparisonPredicate(
              one.getExpressions().get(i),
              ComparisonOperator.EQUAL,
              other.getExpressions().get(i),
              test.getExpressionType()));
    }
    Predicate parts = isNegated ? new NegatedPredicate(all) : new GroupedPredicate(all);
    requirePlain(parts, all);
    return SqlTree.replace(parents.element(), test, parts);
  }

  /** Turns a test against parameters into one against all their forms, if that is possible. */
  private boolean lookUp(
      Predicate test,
      Expression tested,
      Operand column,
      List<? extends Expression> candidates,
      boolean isNegated) {
    if (!(column.encrypted().get(0) instanceof AttributeCipher cipher)
        || !cipher.allowsLookups()
        || candidates.isEmpty()
        || !column.parameters().isEmpty()
        || bare(tested) instanceof Any
        || bare(tested) instanceof Every
        || bare(tested) instanceof ModifiedSubQueryExpression
        || !candidates.stream()
            .allMatch(each -> isValue(each) && !of(test, each).get(0).isPlain())) {
      return false;
    }
    rules.requireAlike(column.readBy(cipher), cipher, Role.COMPARED);
    rules.hasLookup();
    if (candidates.get(0) instanceof LookupParameter) {
      // A tree can have a node twice, and can be translated twice.
      return true;
    }
    int width = cipher.maxForms(unit.keyTables());
    int limit = unit.dialect().getParameterCountLimit();
    if (cipher.isComparable()
        && candidates.size() * width > (limit > 0 ? limit / 2 : MAX_LOOKUP_PARAMETERS)) {
      return false;
    }
    JdbcMapping mapping =
        unit.factory()
            .getTypeConfiguration()
            .getBasicTypeRegistry()
            .getRegisteredType(cipher.isBinary() ? "binary" : "string");
    List<Expression> forms = new ArrayList<>();
    for (Expression candidate : candidates) {
      for (int form = 0; form < width; form++) {
        forms.add(new LookupParameter((Expression) bare(candidate), cipher, mapping, form, width));
      }
    }
    return SqlTree.replace(
        parents.element(),
        test,
        new InListPredicate(tested, forms, isNegated, test.getExpressionType()));
  }
}
