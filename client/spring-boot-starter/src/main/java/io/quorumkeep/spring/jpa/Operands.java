// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.SqlExpressible;
import org.hibernate.query.sqm.sql.internal.SqmParameterInterpretation;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.JdbcParameter;
import org.hibernate.sql.ast.tree.expression.Literal;
import org.hibernate.sql.ast.tree.expression.SqlSelectionExpression;
import org.hibernate.sql.ast.tree.expression.SqlTuple;
import org.hibernate.sql.ast.tree.expression.SqlTupleContainer;
import org.hibernate.sql.ast.tree.select.QueryPart;
import org.hibernate.sql.ast.tree.select.SelectStatement;
import org.hibernate.sql.exec.internal.JdbcParameterImpl;
import org.hibernate.sql.exec.spi.ExecutionContext;
import org.hibernate.sql.exec.spi.JdbcParameterBindings;
import org.hibernate.type.descriptor.java.JavaType;
import org.jspecify.annotations.Nullable;

/** Looks into the expressions of Hibernate's SQL tree. */
final class Operands {
  private Operands() {}

  /** The single values in a tuple, a subquery or a reference to a selection. */
  static List<Expression> of(Expression expression) {
    if (expression instanceof SqmParameterInterpretation parameter) {
      return of(parameter.getResolvedExpression());
    }
    if (expression instanceof SqlSelectionExpression reference) {
      return of(reference.getSelection().getExpression());
    }
    if (expression instanceof SelectStatement subquery) {
      return selectedBy(subquery.getQueryPart());
    }
    SqlTuple tuple = SqlTupleContainer.getSqlTuple(expression);
    return tuple == null ? List.of(expression) : ofAll(tuple.getExpressions());
  }

  static List<Expression> ofAll(List<? extends Expression> expressions) {
    return expressions.stream().flatMap(each -> of(each).stream()).toList();
  }

  static List<Expression> selectedBy(QueryPart query) {
    return ofAll(
        query.getFirstQuerySpec().getSelectClause().getSqlSelections().stream()
            .map(each -> each.getExpression())
            .toList());
  }

  /** Null if it has no basic type. */
  static @Nullable JdbcMapping mappingOf(Expression single) {
    if (single.getColumnReference() != null) {
      return single.getColumnReference().getJdbcMapping();
    }
    return single.getExpressionType() instanceof SqlExpressible type ? type.getJdbcMapping() : null;
  }

  /** Null if it is not encrypted. */
  static @Nullable StoredValues valuesOf(Expression single) {
    JdbcMapping mapping = mappingOf(single);
    return mapping == null ? null : EncryptedColumn.valuesOf(mapping);
  }

  static List<StoredValues> encryptedIn(List<Expression> singles) {
    return singles.stream().flatMap(each -> Stream.ofNullable(valuesOf(each))).toList();
  }

  /** Whether it is a column or a value, and nothing that the database computes. */
  static boolean isPlain(Expression single) {
    return isValue(single) || single.getColumnReference() != null;
  }

  /** Whether it has the same key and binding. */
  static boolean isAlike(StoredValues values, Expression single) {
    return values instanceof AttributeCipher one
        && valuesOf(single) instanceof AttributeCipher other
        && one.binding().equals(other.binding())
        && one.isSearchable() == other.isSearchable();
  }

  static boolean isNull(Expression single) {
    return single instanceof Literal literal && literal.getLiteralValue() == null;
  }

  static boolean isValue(Expression single) {
    return single instanceof JdbcParameter || single instanceof Literal;
  }

  /** A parameter with the value of a parameter or literal, in the other form of a migration. */
  static Expression otherForm(Expression value, JdbcMapping mapping) {
    return new JdbcParameterImpl(mapping) {
      @Override
      @SuppressWarnings("unchecked") // the value is of the mapping's type
      public void bindParameterValue(
          PreparedStatement statement,
          int index,
          JdbcParameterBindings bindings,
          ExecutionContext context)
          throws SQLException {
        Object bound =
            value instanceof Literal literal
                ? literal.getLiteralValue()
                : bindings.getBinding((JdbcParameter) value).getBindValue();
        ((EncryptedJdbcType) mapping.getJdbcType())
            .bind(
                statement,
                index,
                (JavaType<Object>) mapping.getJdbcJavaType(),
                bound,
                /* otherForm= */ true);
      }
    };
  }
}
