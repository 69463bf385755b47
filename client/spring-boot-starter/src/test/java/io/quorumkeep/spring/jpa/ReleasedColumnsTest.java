// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.test.TestNode;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.Permission;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hibernate.Version;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads the rows and column keys that the starter of each release wrote. A sample is the {@code
 * INSERT} statements of a database. Hibernate turns values into text, so each of its major versions
 * writes a sample, and reads those of all.
 */
@Timeout(300)
class ReleasedColumnsTest {
  private static final Path RELEASES =
      Path.of("../../integration-tests/src/test/resources/released");

  /** Every run imports the same key, so a new node opens the envelopes of the samples. */
  private static final String MATERIAL = "32 bytes for the sampled columns";

  private static TestNode node;

  static class TextConverter extends EncryptedStringConverter {
    TextConverter() {
      super(node.client().envelope("pay/card"), "converted.text");
    }
  }

  static class BytesConverter extends EncryptedBytesConverter {
    BytesConverter() {
      super(node.client().envelope("pay/card"), "");
    }
  }

  @Entity(name = "Converted")
  static class Converted {
    @Id long id;

    @Convert(converter = TextConverter.class)
    String text = "4111";

    @Convert(converter = BytesConverter.class)
    byte[] bytes = {4, 1};

    @Encrypted(binding = "former.name")
    int renamed = 7;
  }

  /** {@code deploy/bin/released add} asks for the sample of this build. */
  @BeforeAll
  static void start() throws IOException {
    node = TestNode.start();
    // The shaded client relocates ByteString, so this gets one without naming the type.
    var material = CreateKeyRequest.newBuilder().setOwner(MATERIAL).getOwnerBytes();
    node.admin()
        .createKey(
            CreateKeyRequest.newBuilder()
                .setParent("namespaces/pay")
                .setKeyId("card")
                .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
                .setMaterial(material)
                .build());
    node.grant(
        TestNode.APPLICATION,
        "pay/card",
        Permission.PERMISSION_GENERATE_DATA_KEY,
        Permission.PERMISSION_DECRYPT);
    String commit = System.getProperty("quorumkeep.released", "");
    if (!commit.isEmpty()) {
      Path folder = Files.createDirectories(RELEASES.resolve(commit).resolve("columns"));
      String major = Version.getVersionString().replaceFirst("\\..*", "");
      Files.write(folder.resolve("hibernate-" + major + ".sql"), generate());
    }
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  static List<Path> samples() throws IOException {
    try (Stream<Path> files = Files.walk(RELEASES)) {
      return files.filter(file -> file.toString().endsWith(".sql")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void givenColumnsOfRelease_whenReadAndLookedUp_thenEachValueIsFound(Path sample)
      throws IOException, IllegalAccessException {
    assertValuesAreFound(Files.readAllLines(sample));
  }

  @Test
  void givenColumnsOfThisBuild_whenReadAndLookedUp_thenEachValueIsFound()
      throws IllegalAccessException {
    assertValuesAreFound(generate());
  }

  private static List<Object> entities() {
    return List.of(
        new SampleEntities.Randomized(), new SampleEntities.Searchable(), new Converted());
  }

  private static List<String> generate() {
    try (Database database = empty().started()) {
      database.save(entities().toArray());
      return rows(database, "script simple columns").stream()
          .filter(line -> line.startsWith("INSERT"))
          .toList();
    }
  }

  private static void assertValuesAreFound(List<String> sample) throws IllegalAccessException {
    try (Database database = empty()) {
      sample.forEach(database::sql);
      database.started();
      for (Object entity : entities()) {
        for (Field field : entity.getClass().getDeclaredFields()) {
          boolean isCanonical =
              entity instanceof SampleEntities.Searchable
                  && sample.toString().contains(":original:");
          assertValueIsFound(
              database, field, isCanonical ? inUtc(field.get(entity)) : field.get(entity));
        }
      }
    }
  }

  private static Object inUtc(Object value) {
    if (value instanceof OffsetDateTime time) {
      return time.withOffsetSameInstant(ZoneOffset.UTC);
    }
    return value instanceof ZonedDateTime time ? time.withZoneSameInstant(ZoneOffset.UTC) : value;
  }

  private static void assertValueIsFound(Database database, Field field, Object expected) {
    String attribute = "e." + field.getName();
    String from = " from " + field.getDeclaringClass().getSimpleName() + " e";
    Object read =
        database.get(
            entities -> entities.createQuery("select " + attribute + from).getSingleResult());
    assertThat(comparable(read)).as(attribute + from).isEqualTo(comparable(expected));
    Encrypted declared = field.getAnnotation(Encrypted.class);
    if (declared != null && declared.searchable()) {
      String lookup = "select e.id" + from + " where " + attribute + " = :value";
      List<Long> found =
          database.get(entities ->
              entities
                  .createQuery(lookup, Long.class)
                  .setParameter("value", expected)
                  .getResultList());
      assertThat(found).as(lookup).containsExactly(0L);
    }
  }

  /**
   * Hibernate returns its own choice of class for the older date types, so their instant counts.
   */
  @SuppressWarnings("JavaUtilDate") // Applications have such attributes.
  private static Object comparable(Object value) {
    if (value instanceof Calendar calendar) {
      return calendar.getTimeInMillis();
    }
    return value instanceof Date date ? date.getTime() : value;
  }

  /** Some ciphertexts exceed the default length of a column. */
  private static Database empty() {
    Database database =
        Database.open(
            "released-" + UUID.randomUUID(),
            Database.PLAIN,
            node.client()::envelope,
            entities().stream().map(Object::getClass).toArray(Class<?>[]::new));
    String statements =
        """
        select concat('alter table ', table_name, ' alter ', column_name, ' ', data_type, '(1024)')
        from information_schema.columns
        where table_schema = 'PUBLIC' and data_type like '%VARYING'
        """;
    rows(database, statements).forEach(database::sql);
    return database;
  }

  private static List<String> rows(Database database, String sql) {
    List<?> rows = database.get(entities -> entities.createNativeQuery(sql).getResultList());
    return rows.stream().map(Object::toString).toList();
  }
}
