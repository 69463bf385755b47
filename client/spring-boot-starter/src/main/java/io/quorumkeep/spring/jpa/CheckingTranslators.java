// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.hibernate.engine.jdbc.env.spi.JdbcEnvironment;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.SqlAstTranslatorFactory;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.predicate.Junction;
import org.hibernate.sql.ast.tree.predicate.NegatedPredicate;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.springframework.util.ReflectionUtils;

/**
 * Puts {@link QueryCheck} in front of the dialect's SQL translators. Queries, Hibernate's loaders
 * and its statements on several tables all pass there. Hibernate has no setting for that, and the
 * interfaces differ between versions 6 and 7, so this sets a field to a proxy.
 */
final class CheckingTranslators {
  private CheckingTranslators() {}

  static void install(PersistenceUnit unit) {
    JdbcEnvironment environment = unit.factory().getJdbcServices().getJdbcEnvironment();
    Field field =
        ReflectionUtils.findField(environment.getClass(), null, SqlAstTranslatorFactory.class);
    if (field == null || SqlTree.childrenOf(new NegatedPredicate(new Junction())).isEmpty()) {
      throw new IllegalStateException(
          "encrypted attributes need Hibernate 6.6 or 7, and reflective access to its classes");
    }
    ReflectionUtils.makeAccessible(field);
    SqlAstTranslatorFactory translators = environment.getSqlAstTranslatorFactory();
    ReflectionUtils.setField(
        field,
        environment,
        proxy(
            SqlAstTranslatorFactory.class,
            (self, method, arguments) -> {
              Object result = ReflectionUtils.invokeMethod(method, translators, arguments);
              return result != null
                      && arguments != null
                      && arguments[arguments.length - 1] instanceof Statement statement
                  ? checking(unit, statement, result)
                  : result;
            }));
  }

  /** Hibernate may still add to a statement after it has asked for its translator. */
  private static Object checking(PersistenceUnit unit, Statement statement, Object translator) {
    return proxy(
        SqlAstTranslator.class,
        (self, method, arguments) -> {
          if (!JdbcOperation.class.isAssignableFrom(method.getReturnType())) {
            return ReflectionUtils.invokeMethod(method, translator, arguments);
          }
          CheckedStatement checked;
          // Threads can share the tree of a loader.
          synchronized (statement) {
            checked = QueryCheck.run(unit, statement);
          }
          var operation =
              (JdbcOperation) ReflectionUtils.invokeMethod(method, translator, arguments);
          checked.takeOver(Objects.requireNonNull(operation).getParameterBinders());
          return operation;
        });
  }

  private static Object proxy(Class<?> type, InvocationHandler handler) {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
  }
}
