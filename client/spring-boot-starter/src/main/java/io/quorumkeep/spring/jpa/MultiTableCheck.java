// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.hibernate.SessionFactory;
import org.hibernate.SessionFactoryObserver;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.query.sqm.spi.BaseSemanticQueryWalker;
import org.hibernate.query.sqm.tree.SqmDmlStatement;
import org.hibernate.query.sqm.tree.domain.SqmBasicValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmEmbeddedValuedSimplePath;
import org.hibernate.query.sqm.tree.domain.SqmPath;
import org.hibernate.query.sqm.tree.expression.SqmLiteralNull;
import org.hibernate.query.sqm.tree.expression.SqmParameter;
import org.hibernate.query.sqm.tree.insert.SqmInsertStatement;
import org.hibernate.query.sqm.tree.predicate.SqmNullnessPredicate;
import org.hibernate.query.sqm.tree.update.SqmAssignment;
import org.springframework.util.ReflectionUtils;

/**
 * Checks bulk statements on entities with several tables, which Hibernate translates without {@link
 * QueryCheck}. They may only set an encrypted attribute to a parameter, or test it for null.
 */
record MultiTableCheck(PersistenceUnit unit) implements SessionFactoryObserver {
  /** The interfaces of these strategies differ between Hibernate 6 and 7, but the fields do not. */
  private static final List<String> STRATEGIES =
      List.of("sqmMultiTableMutationStrategy", "sqmMultiTableInsertStrategy");

  @Override
  public void sessionFactoryCreated(SessionFactory factory) {
    unit.factory()
        .getMappingMetamodel()
        .forEachEntityDescriptor(entity -> STRATEGIES.forEach(name -> intercept(entity, name)));
  }

  private void intercept(EntityPersister entity, String name) {
    Field field =
        Objects.requireNonNull(
            ReflectionUtils.findField(entity.getClass(), name),
            "this version of Hibernate is not supported");
    ReflectionUtils.makeAccessible(field);
    Object strategy = ReflectionUtils.getField(field, entity);
    if (strategy == null) {
      return;
    }
    Object checked =
        Proxy.newProxyInstance(
            field.getType().getClassLoader(),
            new Class<?>[] {field.getType()},
            (proxy, method, arguments) -> {
              if (arguments != null && arguments[0] instanceof SqmDmlStatement<?> statement) {
                check(statement);
              }
              try {
                return method.invoke(strategy, arguments);
              } catch (InvocationTargetException e) {
                throw Objects.requireNonNullElse(e.getCause(), e);
              }
            });
    ReflectionUtils.setField(field, entity, checked);
  }

  private void check(SqmDmlStatement<?> statement) {
    if (statement instanceof SqmInsertStatement<?> insert) {
      insert
          .getInsertionTargetPaths()
          .forEach(path -> refuse(path, column -> column.values() instanceof AttributeCipher));
      return;
    }
    statement.accept(
        new BaseSemanticQueryWalker() {
          @Override
          public Object visitBasicValuedPath(SqmBasicValuedSimplePath<?> path) {
            refuse(path, column -> true);
            return path;
          }

          @Override
          public Object visitEmbeddableValuedPath(SqmEmbeddedValuedSimplePath<?> path) {
            refuse(path, column -> true);
            return path;
          }

          @Override
          public Object visitIsNullPredicate(SqmNullnessPredicate predicate) {
            return predicate.getExpression() instanceof SqmPath<?>
                ? predicate
                : super.visitIsNullPredicate(predicate);
          }

          @Override
          public Object visitAssignment(SqmAssignment<?> assignment) {
            if (assignment.getValue() instanceof SqmParameter<?>) {
              refuse(
                  assignment.getTargetPath(),
                  column ->
                      column.values() instanceof AttributeCipher cipher && cipher.hasTwoForms());
            } else if (!(assignment.getValue() instanceof SqmLiteralNull<?>)) {
              super.visitAssignment(assignment);
            }
            return assignment;
          }
        });
  }

  private void refuse(SqmPath<?> path, Predicate<EncryptedColumn> applies) {
    String name = path.getReferencedPathSource().getPathName();
    SqmPath<?> owner = path.getLhs();
    for (; owner instanceof SqmEmbeddedValuedSimplePath<?>; owner = owner.getLhs()) {
      name = owner.getReferencedPathSource().getPathName() + "." + name;
    }
    for (EncryptedColumn column : unit.columns()) {
      if ((column.path() + ".").startsWith(name + ".")
          && unit.belongsTo(column, owner.getJavaType())
          && applies.test(column)) {
        throw MappingCheck.refusal(
            column.attribute(),
            "cannot be used like this in a bulk statement on several tables",
            "Select the IDs first, and use those");
      }
    }
  }
}
