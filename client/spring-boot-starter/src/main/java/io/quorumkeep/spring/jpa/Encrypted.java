// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.hibernate.annotations.AttributeBinderType;

/**
 * Stores an attribute of an entity or embeddable encrypted, and binds each value to its table and
 * column. A {@code byte[]} has a binary column, and every other type a text column. Null stays
 * null.
 */
@Documented
@Target({ElementType.FIELD, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@AttributeBinderType(binder = EncryptedBinder.class)
public @interface Encrypted {
  /**
   * Whether queries and unique constraints can test for equality. The encryption is then
   * deterministic: whoever reads the table sees which rows have equal values.
   */
  boolean searchable() default false;

  /** The key, such as {@code pay/card}. By default {@code quorumkeep.jpa.key}. */
  String key() default "";

  /**
   * What the values are bound to; by default {@code table.column} in lowercase. Existing rows
   * cannot be decrypted if it changes, so set the old name here before you rename either.
   */
  String binding() default "";

  /**
   * Another binding whose values are also read and found, while the column moves from one binding
   * to another. {@link EncryptedColumns#reEncrypt} moves them to {@link #binding}.
   */
  String readBinding() default "";
}
