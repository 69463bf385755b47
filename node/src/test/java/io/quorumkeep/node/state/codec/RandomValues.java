// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Values of any record, made by the types of its components. So a new component has values without
 * a word here.
 */
final class RandomValues {
  private static final int MOST_TRIES = 10_000;
  private static final String PRINCIPAL = "spiffe://example.org/apps/App.";
  private static final String KEY = "namespaces/pay/keys/card.";

  private final Random random;

  RandomValues(long seed) {
    random = new Random(seed);
  }

  /** A value of a record, or of any record that implements an interface. */
  <T> T of(Class<T> type) {
    List<Class<?>> records = RecordReflection.recordsOf(type).toList();
    for (int i = 0; i < MOST_TRIES; i++) {
      RecordReflection record = RecordReflection.of(any(records));
      try {
        return type.cast(record.make(record.components().stream().map(this::content).toArray()));
      } catch (CorruptLogException refused) {
        // The components do not go together: others may.
      }
    }
    throw new IllegalStateException("no values were found for " + type);
  }

  /** A batch with commands of three callers. */
  Batch batch(int commands) {
    List<Origin> origins = Stream.generate(() -> of(Origin.class)).limit(3).toList();
    return new Batch(
        "n1",
        random.nextLong(),
        random.nextLong(1L << 40),
        random.nextLong(1L << 40),
        Stream.generate(() -> of(Command.class))
            .limit(commands)
            .map(some ->
                new Command(any(origins), some.requestId(), some.requestHash(), some.body()))
            .toList());
  }

  private @Nullable Object content(RecordComponent component) {
    boolean isNullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    return isNullable && random.nextBoolean()
        ? null
        : content(component.getGenericType(), component.getName());
  }

  private Object content(Type type, String name) {
    if (type instanceof ParameterizedType several) {
      return several(several, name);
    }
    Class<?> simple = (Class<?>) type;
    return switch (simple.getSimpleName()) {
      case "boolean" -> random.nextBoolean();
      case "int", "Integer" -> number(name);
      case "long", "Long" -> random.nextInt(3) == 0 ? 0L : random.nextLong() >>> random.nextInt(64);
      case "byte[]" -> bytes(any(List.of(1, 16, 32, 32, 200)));
      case "String" -> text(name);
      case "Instant" -> Instant.ofEpochMilli(random.nextLong(1L << 42));
      case "Duration" -> Duration.ofMinutes(any(List.of(5, 60, 1_440, 525_600)));
      default -> simple.isEnum() ? any(List.of(simple.getEnumConstants())) : of(simple);
    };
  }

  private Object several(ParameterizedType type, String name) {
    Type[] of = type.getActualTypeArguments();
    int size = random.nextInt(4);
    if (type.getRawType() == SortedMap.class) {
      SortedMap<Object, Object> map = new TreeMap<>();
      for (int i = 0; i < size; i++) {
        map.put(content(of[0], name), content(of[1], name));
      }
      return map;
    }
    Collection<Object> all =
        type.getRawType() == SortedSet.class ? new TreeSet<>() : new ArrayList<>();
    for (int i = 0; i < size; i++) {
      all.add(content(of[0], name));
    }
    return all;
  }

  private int number(String name) {
    return switch (name) {
      case "mask" -> any(List.of(0x4, 0xC, 0x30, 0x180, 0x200));
      case "minimumStrengthBits" -> 128 + random.nextInt(129);
      default -> random.nextInt(4) == 0 ? random.nextInt(1 << 28) : random.nextInt(4);
    };
  }

  private String text(String name) {
    String id = "id-" + random.nextInt(1_000);
    return switch (name) {
      case "namespace", "key", "name", "id", "grantId", "member", "members", "by" -> id;
      case "copies" -> "archives/" + id;
      case "uri" -> PRINCIPAL + id;
      case "text" -> any(List.of("*", KEY + id, KEY + "*", PRINCIPAL + id, PRINCIPAL + id + "/*"));
      case "resource" -> any(List.of("*", KEY + id, "namespaces/" + id, "grants/" + id));
      case "fingerprint", "secrets" -> "0123456789abcdef".repeat(4);
      case "digest" -> random.nextBoolean() ? "" : "fedcba9876543210".repeat(4);
      default -> random.nextBoolean() ? "" : "Zürich \ud83d\ude00 " + id;
    };
  }

  private byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
