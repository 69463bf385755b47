// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.JdbcMappingContainer;
import org.hibernate.metamodel.mapping.SqlExpressible;
import org.hibernate.query.sqm.function.FunctionRenderer;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.cte.CteStatement;
import org.hibernate.sql.ast.tree.cte.CteTable;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.from.TableGroup;
import org.hibernate.sql.ast.tree.from.TableReference;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the children of any node of Hibernate's SQL tree by its fields. Hibernate's own walker
 * skips parts of several nodes, and cannot enter those that a dialect or a later release adds.
 */
final class SqlTree {
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          List<Field> fields = new ArrayList<>();
          ReflectionUtils.doWithFields(
              type,
              fields::add,
              field ->
                  !Modifier.isStatic(field.getModifiers())
                      && !field.getType().isPrimitive()
                      && !field.getDeclaringClass().getName().startsWith("java."));
          fields.forEach(ReflectionUtils::makeAccessible);
          return fields;
        }
      };

  private static final Set<Class<?>> SCOPES =
      Set.of(TableGroup.class, TableReference.class, CteStatement.class, CteTable.class);

  private SqlTree() {}

  /** Without the table that a path refers to, which belongs to a from clause. */
  static List<Object> childrenOf(Object node) {
    List<Object> children = new ArrayList<>();
    for (Field field : FIELDS.get(node.getClass())) {
      collect(ReflectionUtils.getField(field, node), children);
    }
    return children;
  }

  private static void collect(@Nullable Object value, List<Object> children) {
    if (value instanceof Collection<?> all) {
      all.forEach(each -> collect(each, children));
    } else if (value instanceof Map<?, ?> map) {
      collect(map.values(), children);
    } else if (value instanceof Object[] array) {
      collect(Arrays.asList(array), children);
    } else if (value != null
        && isNode(value)
        && SCOPES.stream().noneMatch(scope -> scope.isInstance(value))) {
      children.add(value);
    }
  }

  private static boolean isNode(Object value) {
    // A lambda that renders a function may have captured its arguments.
    return value instanceof SqlAstNode
        || value instanceof Statement
        || (value instanceof FunctionRenderer && value.getClass().isSynthetic())
        || (!(value instanceof Enum<?>)
            && value.getClass().getName().startsWith("org.hibernate.sql.ast.tree."));
  }

  /** Most nodes have no setter. Returns whether the parent had the child. */
  static boolean replace(Object parent, Object child, Object replacement) {
    boolean isReplaced = false;
    for (Field field : FIELDS.get(parent.getClass())) {
      Object value = ReflectionUtils.getField(field, parent);
      if (child.equals(value) && field.getType().isInstance(replacement)) {
        ReflectionUtils.setField(field, parent, replacement);
        isReplaced = true;
      } else if (value instanceof List<?> list && list.contains(child)) {
        List<Object> copy = new ArrayList<>(list);
        Collections.replaceAll(copy, child, replacement);
        ReflectionUtils.setField(field, parent, copy);
        isReplaced = true;
      }
    }
    return isReplaced;
  }

  /** Null unless it has one basic type. */
  static @Nullable JdbcMapping mappingOf(Expression single) {
    JdbcMappingContainer type = single.getExpressionType();
    if (type instanceof SqlExpressible expressible) {
      return expressible.getJdbcMapping();
    }
    return type == null || type.getJdbcTypeCount() != 1 ? null : type.getSingleJdbcMapping();
  }

  /** Null unless Hibernate takes it for encrypted. */
  static @Nullable StoredValues declaredBy(Expression single) {
    JdbcMapping mapping = mappingOf(single);
    return mapping == null ? null : EncryptedColumn.valuesOf(mapping);
  }
}
