// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.exec.internal.JdbcParameterImpl;

/** A parameter for one of the forms that a value may have in a searchable column. */
final class LookupParameter extends JdbcParameterImpl {
  private final Expression source;
  private final AttributeCipher cipher;
  private final int form;
  private final int width;

  LookupParameter(
      Expression source, AttributeCipher cipher, JdbcMapping mapping, int form, int width) {
    super(mapping);
    this.source = source;
    this.cipher = cipher;
    this.form = form;
    this.width = width;
  }

  /** The parameter or literal that has the value. */
  Expression source() {
    return source;
  }

  AttributeCipher cipher() {
    return cipher;
  }

  int form() {
    return form;
  }

  /** How many such parameters the value has. */
  int width() {
    return width;
  }
}
