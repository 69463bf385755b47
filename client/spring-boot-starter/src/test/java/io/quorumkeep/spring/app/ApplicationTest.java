// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.spring.jpa.Encrypted;
import io.quorumkeep.spring.jpa.EncryptedBytesConverter;
import io.quorumkeep.spring.jpa.EncryptedColumns;
import io.quorumkeep.spring.jpa.EncryptedStringConverter;
import io.quorumkeep.test.TestIdentity;
import io.quorumkeep.test.TestNode;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.jdbc.core.JdbcTemplate;

/** A whole application, with Hibernate, Actuator and a real node. */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApplicationTest {
  private static final String NUMBER = "4111 1111 1111 1111 \u20ac";

  private static TestNode node;
  private static ConfigurableApplicationContext context;

  @EnableAutoConfiguration
  static class Application {}

  static class NoteConverter extends EncryptedStringConverter {
    NoteConverter(QuorumkeepClient client) {
      super(client.envelope("pay/note"), "card.note");
    }
  }

  @Entity(name = "Card")
  static class Card {
    @Id long id;

    @Convert(converter = EncryptedStringConverter.class)
    @Column(length = 1024)
    @Nullable String number;

    @Convert(converter = EncryptedBytesConverter.class)
    @Column(length = 1024)
    byte @Nullable [] pin;

    @Encrypted(searchable = true)
    @Nullable String holder;

    @Convert(converter = NoteConverter.class)
    @Column(length = 1024)
    @Nullable String note;
  }

  @BeforeAll
  static void start() {
    node = TestNode.start("pay/card", "pay/note");
    context = run("pay/card");
  }

  @AfterAll
  static void stop() {
    context.close();
    node.close();
  }

  private static ConfigurableApplicationContext run(String key) {
    TestIdentity app = node.identity(TestNode.APPLICATION);
    return SpringApplication.run(
        Application.class,
        "--spring.main.banner-mode=off",
        "--logging.level.root=warn",
        "--management.endpoint.health.show-details=always",
        "--spring.jmx.enabled=true",
        "--quorumkeep.nodes=" + node.address(),
        "--quorumkeep.ca=" + node.ca(),
        "--quorumkeep.cert=" + app.certificate(),
        "--quorumkeep.key=" + app.privateKey(),
        "--quorumkeep.jpa.key=" + key,
        "--quorumkeep.jpa.key-context=tenant=acme");
  }

  private static <T> T inTransaction(Function<EntityManager, T> work) {
    try (EntityManager entities =
        context.getBean(EntityManagerFactory.class).createEntityManager()) {
      entities.getTransaction().begin();
      try {
        T result = work.apply(entities);
        entities.getTransaction().commit();
        return result;
      } finally {
        if (entities.getTransaction().isActive()) {
          entities.getTransaction().rollback();
        }
      }
    }
  }

  private static Card card(long id, @Nullable String number, @Nullable String note) {
    Card card = new Card();
    card.id = id;
    card.number = number;
    card.note = note;
    return card;
  }

  private static void save(List<Card> cards) {
    var unused =
        inTransaction(entities -> {
          cards.forEach(entities::persist);
          return cards;
        });
  }

  private static Card find(long id) {
    return inTransaction(entities -> entities.find(Card.class, id));
  }

  private static Map<String, Object> row(long id) {
    return context
        .getBean(JdbcTemplate.class)
        .queryForMap("select number as \"number\", pin as \"pin\" from card where id = ?", id);
  }

  /** By name, because the types of Spring Boot 3 and 4 differ. */
  private static String health() {
    return String.valueOf(
        new SpelExpressionParser()
            .parseExpression("healthForPath('quorumkeep').status.code")
            .getValue(context.getBean("healthEndpoint")));
  }

  @Test
  void givenEncryptedAttributes_whenSavedAndRead_thenTheDatabaseHasOnlyCiphertext() {
    Card card = card(1, NUMBER, null);
    card.pin = new byte[] {1, 2, 3, 4};
    save(List.of(card));
    Map<String, Object> stored = row(1);

    Card read = find(1);

    assertThat(read.number).isEqualTo(NUMBER);
    assertThat(read.pin).containsExactly(1, 2, 3, 4).isEqualTo(card.pin);
    assertThat(read.note).isNull();
    Envelope envelope =
        node.client().envelope("pay/card").withKeyContext("tenant=acme".getBytes(UTF_8));
    assertThat(envelope.decrypt((byte[]) stored.get("number"), new byte[0]))
        .asString(UTF_8)
        .isEqualTo(NUMBER);
    assertThat(row(1)).as("reading writes nothing").usingRecursiveComparison().isEqualTo(stored);
  }

  @Test
  void givenManyRows_whenSavedAndRead_thenTheyTakeAHandfulOfTimedCalls() {
    int before = node.auditRecords().size();
    long began = System.nanoTime();
    save(IntStream.range(1_000, 11_000).mapToObj(id -> card(id, "number " + id, null)).toList());

    List<Card> cards =
        inTransaction(entities ->
            entities
                .createQuery("select c from Card c where c.id >= 1000", Card.class)
                .getResultList());

    assertThat(cards).hasSize(10_000).allMatch(card -> ("number " + card.id).equals(card.number));
    // If a busy node confirms no lease for about a second, the client fetches its keys again.
    long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
    assertThat((long) node.auditRecords().size() - before).isLessThanOrEqualTo(2 + seconds);
    assertThat(
            context
                .getBean(MeterRegistry.class)
                .get("quorumkeep.client.calls")
                .tag("outcome", "OK")
                .timer()
                .count())
        .isPositive();
  }

  @Test
  void givenConverterWithItsOwnKey_whenThatIsRevoked_thenOnlyItsColumnStopsDecrypting() {
    save(List.of(card(2, NUMBER, "lost"), card(3, NUMBER, null)));
    assertThat(find(2).note).isEqualTo("lost");

    node.revokeKey("pay/note");

    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> find(2))
                .hasStackTraceContaining("QuorumkeepException$FailedPrecondition"));
    assertThat(find(3).number).isEqualTo(NUMBER);
  }

  @Test
  void givenSearchableAttribute_whenQueried_thenItIsFoundAndOthersAreRefused() {
    Card card = card(5, NUMBER, null);
    card.holder = "Ann";
    save(List.of(card));
    Function<String, List<Long>> by =
        attribute ->
            inTransaction(entities ->
                entities
                    .createQuery(
                        "select c.id from Card c where c." + attribute + " = :value", Long.class)
                    .setParameter("value", "Ann")
                    .getResultList());

    assertThat(by.apply("holder")).containsExactly(5L);
    assertThatThrownBy(() -> by.apply("number"))
        .hasStackTraceContaining("Card.number cannot be compared");
    assertThat(context.getBean(EncryptedColumns.class).countByVersion(Card.class).failed())
        .isZero();
  }

  @Test
  void givenTextThatUtf8CannotStore_whenSaved_thenItIsRefused() {
    assertThatThrownBy(() -> save(List.of(card(4, "\ud800", null))))
        .hasStackTraceContaining("unpaired surrogate");
  }

  @Test
  void givenNoKeyForTheConverter_whenStarting_thenItFailsWithAReport() {
    PrintStream console = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      assertThatThrownBy(() -> run("")).hasStackTraceContaining("jpa.key must name a key");
    } finally {
      System.setOut(console);
    }

    assertThat(output.toString(UTF_8))
        .contains("APPLICATION FAILED TO START", "quorumkeep.* properties");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void givenHealthyApplication_whenTheClusterStops_thenHealthIsDown() {
    assertThat(health()).isEqualTo("UP");

    node.close();

    assertThat(health()).isEqualTo("DOWN");
  }
}
