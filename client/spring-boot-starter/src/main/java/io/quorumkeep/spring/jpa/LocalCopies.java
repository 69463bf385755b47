// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.io.Serializable;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import org.hibernate.SharedSessionContract;
import org.hibernate.type.descriptor.java.MutabilityPlan;
import org.jspecify.annotations.Nullable;

/**
 * Copies the values of an {@link EncryptingConverter} for Hibernate's snapshots. Hibernate's own
 * plan encrypts and decrypts them, so a reader would need the permission to encrypt. Hibernate does
 * not tell a plan its converter, so this finds one by the value's class.
 */
final class LocalCopies implements MutabilityPlan<Object> {
  private static final Set<EncryptingConverter<?>> CONVERTERS =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** What the second-level cache holds. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Encoded(String converter, byte[] bytes) implements Serializable {}

  static void register(EncryptingConverter<?> converter) {
    CONVERTERS.add(converter);
  }

  @Override
  public boolean isMutable() {
    return true;
  }

  @Override
  public @Nullable Object deepCopy(@Nullable Object value) {
    if (value instanceof byte[] bytes) {
      return bytes.clone();
    }
    return value == null ? null : converterOf(value).copy(value);
  }

  @Override
  public @Nullable Serializable disassemble(@Nullable Object value, SharedSessionContract session) {
    if (value == null) {
      return null;
    }
    EncryptingConverter<?> converter = converterOf(value);
    return new Encoded(converter.getClass().getName(), converter.encode(value));
  }

  @Override
  public @Nullable Object assemble(@Nullable Serializable cached, SharedSessionContract session) {
    if (!(cached instanceof Encoded encoded)) {
      return cached;
    }
    return converters().stream()
        .filter(each -> each.getClass().getName().equals(encoded.converter()))
        .findFirst()
        .orElseThrow()
        .fromBytes(encoded.bytes().clone());
  }

  /** If several take the value, one whose copy loses nothing that any of them stores. */
  private static EncryptingConverter<?> converterOf(Object value) {
    List<EncryptingConverter<?>> all =
        converters().stream().filter(each -> each.takes(value)).toList();
    for (EncryptingConverter<?> one : all) {
      if (all.stream()
          .allMatch(other ->
              other.getClass() == one.getClass() || other.encodesAlike(value, one.copy(value)))) {
        return one;
      }
    }
    throw new IllegalStateException(
        "no converter can copy a "
            + value.getClass().getName()
            + " for all its columns; give the attribute its own @Mutability");
  }

  private static List<EncryptingConverter<?>> converters() {
    synchronized (CONVERTERS) {
      return List.copyOf(CONVERTERS);
    }
  }
}
