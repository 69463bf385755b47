// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.Lob;
import jakarta.persistence.OrderBy;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.NaturalId;
import org.hibernate.annotations.OptimisticLockType;
import org.hibernate.annotations.OptimisticLocking;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mappings that would go wrong silently stop the start. */
class MappingCheckTest {
  /** Has no key, as in AOT processing. */
  static class Converter extends EncryptedStringConverter {}

  @Embeddable
  static class Phone {
    @Encrypted String number = "";
  }

  @Entity
  static class InSet {
    @Id long id;

    @ElementCollection
    @Convert(converter = Converter.class)
    Set<String> cards = Set.of();
  }

  @Entity
  static class EmbeddableInSet {
    @Id long id;
    @ElementCollection Set<Phone> phones = Set.of();
  }

  @Entity
  static class MapKey {
    @Id long id;

    @ElementCollection
    @Convert(attributeName = "key", converter = Converter.class)
    Map<String, Long> cards = Map.of();
  }

  @Entity
  static class Sorted {
    @Id long id;

    @ElementCollection
    @OrderBy("number")
    List<Phone> phones = List.of();
  }

  @Entity
  static class Unique {
    @Id long id;

    @Convert(converter = Converter.class)
    @Column(unique = true)
    String device = "";
  }

  @Entity
  @Table(uniqueConstraints = @UniqueConstraint(columnNames = {"id", "device"}))
  static class UniqueWithOthers {
    @Id long id;
    @Encrypted String device = "";
  }

  @Entity
  @Table(indexes = @Index(columnList = "device", unique = true))
  static class UniqueIndex {
    @Id long id;
    @Encrypted String device = "";
  }

  @Entity
  static class Natural {
    @Id long id;
    @NaturalId @Encrypted String device = "";
  }

  @Entity
  @DynamicUpdate
  @OptimisticLocking(type = OptimisticLockType.DIRTY)
  static class Locked {
    @Id long id;

    @Convert(converter = Converter.class)
    String device = "";
  }

  @Entity
  static class AsId {
    @Id @Encrypted String device = "";
  }

  @Entity
  static class OnGetter {
    @Id long id;
    String device = "";

    @Encrypted
    String getDevice() {
      return device;
    }
  }

  @Entity
  static class Large {
    @Id long id;
    @Lob @Encrypted String text = "";
  }

  @Entity
  static class OfEnum {
    @Id long id;
    @Encrypted Thread.State state = Thread.State.NEW;
  }

  @ParameterizedTest
  @CsvSource({
    "InSet, cards is in a Set",
    "EmbeddableInSet, phones.number is in a Set",
    "MapKey, is the key of a Map",
    "Sorted, is in an @OrderBy",
    "Unique, device is unique",
    "UniqueWithOthers, device is unique",
    "UniqueIndex, device is unique",
    "Natural, is a natural ID",
    "Locked, is compared by @OptimisticLocking",
    "AsId, device",
    "OnGetter, would be stored as plaintext",
    "Large, without @Lob",
    "OfEnum, state"
  })
  void givenMappingThatComparesOrLeaks_whenStarted_thenItIsRefusedByName(
      String entity, String problem) throws ClassNotFoundException {
    Class<?> type = Class.forName(getClass().getName() + "$" + entity);

    assertThatThrownBy(() ->
            Database.open(
                    entity,
                    Database.PLAIN,
                    key -> {
                      throw new AssertionError("no key is needed");
                    },
                    type)
                .close())
        .hasStackTraceContaining("The encrypted attribute " + type.getName() + ".")
        .hasStackTraceContaining(problem);
  }
}
