// SPDX-License-Identifier: Apache-2.0
/**
 * Encrypts JPA attributes in the application, with cached data keys. Nothing outside this package
 * may need JPA.
 *
 * <p>{@code AttributeCipher} stores a value, with the column keys that {@code KeyView} reads for
 * its transaction. {@code MappingCheck}, {@code StartCheck} and {@code QueryCheck} refuse what
 * would go wrong. {@code ReEncryption} rewrites and counts the values that {@code Coverage} finds,
 * and {@code KeyReplacement} replaces their keys.
 */
@NullMarked
package io.quorumkeep.spring.jpa;

import org.jspecify.annotations.NullMarked;
