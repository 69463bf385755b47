// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.jspecify.annotations.Nullable;

/**
 * What a single SQL value can be at run time. A null is nothing of the three.
 *
 * @param encrypted the kinds of ciphertext that it can get from columns
 * @param isPlain whether it can be plaintext
 * @param parameters those that it can be. Their use decides whether they are encrypted
 * @param inputs the columns that it is computed from
 * @param column the column that it is, if it is one
 */
record Operand(
    List<StoredValues> encrypted,
    boolean isPlain,
    List<Expression> parameters,
    Set<RowIdentity.Column> inputs,
    RowIdentity.@Nullable Column column) {
  static final Operand NULL = new Operand(List.of(), false, List.of(), Set.of(), null);
  static final Operand PLAIN = new Operand(List.of(), true, List.of(), Set.of(), null);

  static Operand of(RowIdentity.Column column, @Nullable StoredValues values) {
    return new Operand(
        values == null ? List.of() : List.of(values),
        values == null,
        List.of(),
        Set.of(column),
        column);
  }

  static Operand parameter(Expression parameter) {
    return new Operand(List.of(), false, List.of(parameter), Set.of(), null);
  }

  Operand or(Operand other) {
    return new Operand(
        Stream.concat(encrypted.stream(), other.encrypted.stream()).distinct().toList(),
        isPlain || other.isPlain,
        Stream.concat(parameters.stream(), other.parameters.stream()).toList(),
        Stream.concat(inputs.stream(), other.inputs.stream()).collect(Collectors.toSet()),
        null);
  }

  Operand computedFrom(Set<RowIdentity.Column> columns) {
    return new Operand(encrypted, isPlain, parameters, columns, null);
  }

  Operand as(RowIdentity.Column named) {
    return new Operand(encrypted, isPlain, parameters, Set.of(named), named);
  }

  /** During a migration, plaintext is one of the forms that a column reads and finds. */
  Operand readBy(@Nullable StoredValues reader) {
    return reader instanceof AttributeCipher cipher
            && cipher.readsPlaintext()
            && cipher.codec().isText()
        ? new Operand(encrypted, false, parameters, inputs, column)
        : this;
  }

  boolean isNull() {
    return !isEncrypted() && !isPlain && parameters.isEmpty();
  }

  boolean isEncrypted() {
    return !encrypted.isEmpty();
  }
}
