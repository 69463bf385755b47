// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A mapping and its rows, drawn from a seed. Few values repeat often, so that mistakes show. */
final class TwinModel {
  static final List<String> TEXTS = List.of("ann", "bob", "Ann", "cy");
  static final List<String> ATTRIBUTES =
      List.of("name", "email", "email", "surname", "note", "legacy", "address.street");
  static final int PEOPLE = 24;

  /** The first two values are equal in SQL wherever a type allows that. */
  private static final List<List<?>> TYPED =
      List.of(
          List.of(new BigDecimal("10.5"), new BigDecimal("10.50"), new BigDecimal("-100")),
          List.of(
              OffsetDateTime.parse("2020-08-21T12:00-07:00"),
              OffsetDateTime.parse("2020-08-21T19:00Z"),
              OffsetDateTime.parse("2021-01-01T00:00Z")),
          List.of(LocalTime.of(13, 2, 3), LocalTime.NOON),
          List.of(true, false),
          List.of(1, 2, -30),
          List.of(LocalDate.of(2020, 1, 2), LocalDate.of(1999, 12, 31)),
          List.of(2.0, 1e-7, -0.1),
          List.of(new UUID(1, 2), new UUID(-1, 0)),
          List.of(Instant.parse("2020-08-21T12:00:07.120Z"), Instant.EPOCH));

  private static final String SOURCE =
      """
      public static class Sealed extends EncryptedStringConverter {
        public static io.quorumkeep.client.envelope.Envelope envelope;
        public Sealed() { super(envelope, ""); }
      }
      @Embeddable public static class Address {
        String city;
        <street> String street;
        public String toString() { return city + "/" + street; }
      }
      @Embeddable public static class Phone { int kind; <digits> String digits; }
      @Entity(name = "Ward") public static class Ward {
        @Id long id;
        <code> @Column(length = 1024, unique = UNIQUE) String code;
        public String toString() { return id + "/" + code; }
      }
      @Entity(name = "Person") LAYOUT public static class Person {
        @Id long id;
        int score;
        String name;
        <email> String email;
        <surname> @Column(table = "SECONDARY") String surname;
        <note> String note;
        <legacy> String legacy;
        <typed> TYPE typed;
        @Embedded Address address;
        @ManyToOne Ward ward;
        @ElementCollection @OrderColumn List<Phone> phones;
        @ElementCollection @OrderColumn <drugs> List<String> drugs;
        public String toString() {
          return Arrays.asList(id, score, name, email, surname, note, legacy, address).toString();
        }
      }
      @Entity(name = "Staff") public static class Staff extends Person { <badge> String badge; }
      """;

  private final long seed;
  private final String source;
  private final Map<String, String> annotations = new TreeMap<>();
  final List<?> typed;

  private final boolean hasPlaintext;

  TwinModel(long seed, boolean hasPlaintext) {
    this.hasPlaintext = hasPlaintext;
    this.seed = seed;
    SplittableRandom random = new SplittableRandom(seed);
    typed = TYPED.get(Math.floorMod(seed, TYPED.size()));
    for (String name :
        List.of("street", "digits", "code", "email", "surname", "note", "typed", "badge")) {
      boolean isSearchable =
          name.equals("email") || (!name.equals("note") && random.nextInt(4) > 0);
      annotations.put(
          name,
          "@Encrypted(searchable = "
              + isSearchable
              + ", binding = \"BINDING"
              + name
              + "\", READ"
              + name
              + "\")");
    }
    List.of("legacy", "drugs")
        .forEach(name -> annotations.put(name, "@Convert(converter = Sealed.class)"));
    String layout =
        List.of(
                "",
                "@Inheritance(strategy = InheritanceType.JOINED)",
                "@org.hibernate.annotations.DynamicUpdate",
                "@Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)",
                "@SecondaryTable(name = \"extra\")")
            .get(Math.floorMod(seed, 5));
    source =
        SOURCE
            .replace("LAYOUT", layout)
            .replace("SECONDARY", layout.contains("extra") ? "extra" : "")
            .replace("TYPE", typed.get(0).getClass().getName())
            .replace(
                "UNIQUE", String.valueOf(annotations.getOrDefault("code", "").contains("true")));
  }

  String plain() {
    return source.replaceAll("<[a-z]+>", "");
  }

  /** The bindings begin with the first text, and those that are also read with the second. */
  String encrypted(String binding, @Nullable String read) {
    return Pattern.compile("<([a-z]+)>")
        .matcher(source)
        .replaceAll(name ->
            annotations.getOrDefault(name.group(1), "")
                + (name.group(1).equals("typed") ? " @Column(columnDefinition = \"text\")" : ""))
        .replace("BINDING", binding)
        .replaceAll(", READ(\\w+)\"", read == null ? "" : ", readBinding = \"" + read + "$1\"");
  }

  /** Release 0.4 can migrate neither the collection nor a null embeddable. */
  static String migrated() {
    return "code,email,surname,note,typed,badge";
  }

  /**
   * A statement that varies the rows. One with a literal is SQL, and stores plaintext. The value of
   * a parameter is its name.
   */
  String change(SplittableRandom random) {
    List<String> changes =
        new ArrayList<>(
            List.of(
                "Person set ward = null",
                "Person set name = :text",
                "Person set note = :text",
                "Person set legacy = :text"));
    ATTRIBUTES.forEach(name -> changes.add("Person set " + name + " = null"));
    if (hasPlaintext) {
      changes.add("Person set email = 'text'");
      changes.add((source.contains("extra") ? "extra" : "Person") + " set surname = 'text'");
    }
    String rows =
        random.nextInt(3) == 0
            ? "mod(id, 2) = " + random.nextInt(2)
            : (random.nextBoolean() ? "id > " : "id < ") + random.nextInt(-9, PEOPLE + 9);
    return "update "
        + StatementGrammar.any(changes, random).replace("text", StatementGrammar.any(TEXTS, random))
        + " where "
        + rows;
  }

  /** Saves the rows with an even or an odd ID. */
  void save(Database database, Map<String, Class<?>> classes, int parity) {
    database.run(entities -> {
      for (int id = parity; id < 3; id += 2) {
        entities.persist(
            Deployment.entity(
                classes.get("Ward"),
                Map.of(
                    "id", id, "code", TEXTS.get(source.contains("unique = true") ? id : id / 2))));
      }
      for (int id = parity; id < PEOPLE; id += 2) {
        SplittableRandom random = new SplittableRandom(seed * PEOPLE + id);
        Supplier<String> text = () -> TEXTS.get(random.nextInt(3));
        boolean isStaff = id % 4 < 2;
        Map<String, Object> fields = new TreeMap<>();
        List.of("name", "email", "surname", "note", "legacy", isStaff ? "badge" : "name")
            .forEach(name -> fields.put(name, text.get()));
        fields.put("typed", typed.get(random.nextInt(typed.size())));
        fields.put(
            "address",
            Deployment.entity(
                classes.get("Address"), Map.of("city", "Oslo", "street", text.get())));
        fields.put(
            "ward",
            entities.find(
                classes.get("Ward"), parity == 0 ? 2L * random.nextInt(2) : random.nextLong(3)));
        fields.put("drugs", List.of(text.get(), text.get()));
        fields.put(
            "phones",
            Stream.generate(
                    () -> Deployment.entity(classes.get("Phone"), Map.of("digits", text.get())))
                .limit(2)
                .toList());
        fields.keySet().removeIf(name -> random.nextInt(4) == 0);
        fields.putAll(Map.of("id", id, "score", id % 3));
        entities.persist(Deployment.entity(classes.get(isStaff ? "Staff" : "Person"), fields));
      }
    });
  }
}
