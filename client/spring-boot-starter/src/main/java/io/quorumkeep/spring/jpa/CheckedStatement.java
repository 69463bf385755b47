// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import jakarta.persistence.PersistenceException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.JdbcParameter;
import org.hibernate.sql.ast.tree.expression.Literal;
import org.hibernate.sql.exec.spi.ExecutionContext;
import org.hibernate.sql.exec.spi.JdbcParameterBinder;
import org.hibernate.sql.exec.spi.JdbcParameterBinding;
import org.hibernate.sql.exec.spi.JdbcParameterBindings;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the values of one statement, and what they need at each execution. Hibernate infers
 * one type for all uses of a parameter, so this binds each use by what it meets instead.
 */
final class CheckedStatement {

  private final PersistenceUnit unit;
  private final IdentityHashMap<Object, Use> uses = new IdentityHashMap<>();
  private final Set<AttributeCipher> compared = new LinkedHashSet<>();
  private final List<Store.Action<KeyView>> conditions = new ArrayList<>();
  private final Map<StoredValues, String> names = new HashMap<>();
  private boolean needsBinders;

  enum Role {
    /** Only whether it is null matters. */
    PRESENCE,
    PLAIN,
    COMPARED,
    /** The values that one of Hibernate's loaders looks up together. */
    ARRAY,
    WRITTEN
  }

  private record Use(Role role, @Nullable StoredValues values) {}

  CheckedStatement(PersistenceUnit unit) {
    this.unit = unit;
  }

  /** One converter can serve several attributes, so messages name the last one that was met. */
  void met(StoredValues values, String column) {
    if (values instanceof ConvertedValues) {
      unit.columns().stream()
          .filter(each -> values.equals(each.values()) && each.column().equals(column))
          .findFirst()
          .ifPresent(each -> names.put(values, each.attribute()));
    }
  }

  PersistenceException refusal(StoredValues values, String problem, String advice) {
    return MappingCheck.refusal(
        values instanceof AttributeCipher cipher
            ? cipher.attribute()
            : names.getOrDefault(values, "in this query"),
        problem,
        advice);
  }

  void requirePlain(Operand operand) {
    if (operand.isEncrypted()) {
      throw refusal(
          operand.encrypted().get(0),
          "cannot be sorted, matched or passed to a function in a query",
          "Compare a searchable attribute with a parameter, or load the rows and do that in Java");
    }
    use(operand, Role.PLAIN, null);
  }

  /** The operand goes where {@code expected} is stored, read or compared; null is plaintext. */
  void requireAlike(Operand operand, @Nullable StoredValues expected, Role role) {
    StoredValues named = operand.isEncrypted() ? operand.encrypted().get(0) : expected;
    if (named != null
        && (expected == null
            || operand.isPlain()
            || !operand.encrypted().stream().allMatch(expected::isAlike))) {
      throw refusal(
          named,
          "meets a value that is not encrypted like it",
          "Use a parameter, or select both and combine them in Java");
    }
    use(operand, expected == null ? Role.PLAIN : role, expected);
  }

  /** The database compares these values with each other. */
  void requireComparable(Operand operand) {
    if (!operand.isEncrypted()) {
      return;
    }
    StoredValues values = operand.encrypted().get(0);
    if (!(values instanceof AttributeCipher cipher) || !cipher.isComparable()) {
      throw refusal(
          values,
          "cannot be compared, because equal values have different ciphertexts",
          MappingCheck.SEARCHABLE);
    }
    requireAlike(operand, values, Role.COMPARED);
    if (compared.add(cipher)) {
      beforeEachExecution(view -> {
        view.requireFindable(cipher);
        if (!cipher.hasOneForm(view)) {
          throw cipher.refusal(
              "can only be looked up by a few thousand parameters"
                  + " while its column key is replaced",
              "Repeat this when reEncrypt has finished");
        }
      });
    }
  }

  void use(Operand operand, Role role, @Nullable StoredValues values) {
    for (Expression parameter : operand.parameters()) {
      StoredValues declared = SqlTree.declaredBy(parameter);
      needsBinders |= values != null || declared != null;
      Use before = uses.get(parameter);
      if (role != Role.PRESENCE
          && before != null
          && before.role() != Role.PRESENCE
          && (values == null ? before.values() != null : !values.isAlike(before.values()))) {
        throw sharedParameter(values != null ? values : Objects.requireNonNull(before.values()));
      }
      if (before == null || role.compareTo(before.role()) > 0) {
        uses.put(parameter, new Use(role, values));
      }
    }
  }

  private PersistenceException sharedParameter(StoredValues values) {
    return refusal(
        values,
        "meets a parameter or literal of another type",
        "Give each use a parameter of its own");
  }

  void hasLookup() {
    needsBinders = true;
  }

  void beforeEachExecution(Store.Action<KeyView> condition) {
    conditions.add(condition);
    needsBinders = true;
  }

  /** Makes the first binder bind all parameters, so that they see the same column keys. */
  void takeOver(List<JdbcParameterBinder> binders) {
    if (!needsBinders) {
      return;
    }
    List<JdbcParameterBinder> original = List.copyOf(binders);
    Set<Object> bound = Collections.newSetFromMap(new IdentityHashMap<>());
    bound.addAll(original);
    uses.forEach((parameter, use) -> {
      // Where Hibernate inlines a value, it uses the type that it has inferred.
      StoredValues declared = SqlTree.declaredBy((Expression) parameter);
      StoredValues values = use.values();
      if (!bound.contains(parameter)
          && use.role() != Role.PRESENCE
          && (values == null ? declared != null : !values.isAlike(declared))) {
        throw sharedParameter(values != null ? values : Objects.requireNonNull(declared));
      }
    });
    binders.clear();
    binders.add((statement, first, bindings, context) ->
        new Execution(statement, bindings, context).bindAll(original, first));
    while (binders.size() < original.size()) {
      binders.add((statement, index, bindings, context) -> {});
    }
  }

  private final class Execution {
    private final PreparedStatement statement;
    private final JdbcParameterBindings bindings;
    private final ExecutionContext context;
    private final KeyView view;
    private List<byte[]> forms = List.of();

    Execution(PreparedStatement statement, JdbcParameterBindings bindings, ExecutionContext context)
        throws SQLException {
      this.statement = statement;
      this.bindings = bindings;
      this.context = context;
      this.view = unit.viewOf(context.getSession());
    }

    void bindAll(List<JdbcParameterBinder> binders, int first) throws SQLException {
      view.forgetIfOld();
      for (Store.Action<KeyView> condition : conditions) {
        condition.run(view);
      }
      for (int i = 0; i < binders.size(); i++) {
        JdbcParameterBinder binder = binders.get(i);
        Use use = uses.get(binder);
        if (binder instanceof LookupParameter lookup) {
          bindForm(lookup.source(), lookup.cipher(), lookup.form(), first + i);
          if (forms.size() > lookup.width()) {
            throw lookup
                .cipher()
                .refusal(
                    "has a column key of release 0.4, which it did not have at the start",
                    "Restart the application");
          }
        } else if (use == null || !bind((Expression) binder, use, first + i)) {
          binder.bindParameterValue(statement, first + i, bindings, context);
        }
      }
    }

    /** False if Hibernate's own binder is right. */
    @SuppressWarnings("unchecked") // the binder is that of the value's type
    private boolean bind(Expression parameter, Use use, int index) throws SQLException {
      JdbcMapping type = typeOf(parameter);
      StoredValues declared = type == null ? null : EncryptedColumn.valuesOf(type);
      StoredValues expected = use.values();
      Object value = valueOf(parameter);
      if (expected instanceof AttributeCipher cipher) {
        if (use.role() == Role.ARRAY) {
          bindArray((Object[]) Objects.requireNonNull(value), cipher, index);
        } else if (use.role() == Role.COMPARED || value == null) {
          bindForm(parameter, cipher, 0, index);
        } else {
          requireConvertedFor(cipher, parameter);
          EncryptedJdbcType.write(cipher, statement, index, value, view);
        }
        return true;
      }
      if (expected != null && value != null && !expected.isAlike(declared)) {
        throw sharedParameter(expected);
      }
      if (expected != null || type == null || declared == null) {
        return false;
      }
      if (use.role() == Role.PRESENCE) {
        statement.setObject(
            index,
            value == null ? null : declared.toJdbc(new byte[] {'x'}),
            declared.isBinary() ? Types.VARBINARY : Types.VARCHAR);
        return true;
      }
      JdbcMapping plain =
          unit.factory()
              .getTypeConfiguration()
              .getBasicTypeForJavaType(type.getJdbcJavaType().getJavaTypeClass());
      if (type.getValueConverter() != null
          || plain == null
          || EncryptedColumn.valuesOf(plain) != null) {
        throw sharedParameter(declared);
      }
      plain.getJdbcValueBinder().bind(statement, value, index, context.getSession());
      return true;
    }

    private void bindArray(@Nullable Object[] values, AttributeCipher cipher, int index)
        throws SQLException {
      if (cipher.isConverted() || cipher.isBinary()) {
        throw cipher.refusal("cannot be loaded in batches", "Use a query with in");
      }
      List<Object> all = new ArrayList<>();
      for (Object value : values) {
        if (value != null) {
          cipher.formsOf(value, view).forEach(form -> all.add(cipher.toJdbc(form)));
        }
      }
      statement.setArray(index, view.connection().createArrayOf("varchar", all.toArray()));
    }

    private void bindForm(Expression parameter, AttributeCipher cipher, int form, int index)
        throws SQLException {
      Object value = valueOf(parameter);
      if (value == null) {
        forms = List.of();
        statement.setNull(index, cipher.isBinary() ? Types.VARBINARY : Types.VARCHAR);
        return;
      }
      if (form == 0) {
        requireConvertedFor(cipher, parameter);
        forms = cipher.formsOf(value, view);
      }
      statement.setObject(index, cipher.toJdbc(forms.get(form % forms.size())));
    }

    /** Hibernate has already applied the converter of the type that it inferred. */
    private void requireConvertedFor(AttributeCipher cipher, Expression parameter) {
      JdbcMapping type = typeOf(parameter);
      if ((type == null || !cipher.isAlike(EncryptedColumn.valuesOf(type)))
          && ((type != null && type.getValueConverter() != null) || cipher.isConverted())) {
        throw sharedParameter(cipher);
      }
    }

    private @Nullable JdbcMapping typeOf(Expression parameter) {
      JdbcParameterBinding binding = bindingOf(parameter);
      return binding != null && binding.getBindType() != null
          ? binding.getBindType()
          : SqlTree.mappingOf(parameter);
    }

    private @Nullable Object valueOf(Expression parameter) {
      if (parameter instanceof Literal literal) {
        return literal.getLiteralValue();
      }
      JdbcParameterBinding binding = bindingOf(parameter);
      return binding == null ? null : binding.getBindValue();
    }

    private @Nullable JdbcParameterBinding bindingOf(Expression parameter) {
      return parameter instanceof JdbcParameter bound ? bindings.getBinding(bound) : null;
    }
  }
}
