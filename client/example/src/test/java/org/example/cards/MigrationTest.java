// SPDX-License-Identifier: Apache-2.0
package org.example.cards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.spring.jpa.EncryptedColumns;
import io.quorumkeep.spring.jpa.KeyVersionReport;
import io.quorumkeep.test.TestIdentity;
import io.quorumkeep.test.TestNode;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Plaintext rows are encrypted and rotated while instances of the service come and go. */
class MigrationTest {
  private static final String URL =
      System.getProperty("cards.database", "jdbc:h2:mem:migration;DB_CLOSE_DELAY=-1;USER=sa");
  private static final int ROWS = Integer.getInteger("cards.rows", 1_000);
  private static final String COLUMNS = "=card.number,card.email";

  private final AtomicLong added = new AtomicLong();

  @Test
  void givenPlaintextRows_whenMigratedAndRotatedUnderTraffic_thenNoReadFails() {
    JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(URL));
    sql.execute(
        "create table card (id bigint primary key,"
            + " number varchar(1024) not null, email varchar(1024) unique)");
    sql.batchUpdate(
        "insert into card values (?, ?, ?)",
        IntStream.range(0, ROWS)
            .mapToObj(i -> new Object[] {-1 - i, "number " + i, email(i)})
            .toList());

    try (TestNode node = TestNode.start("pay/cards");
        Instance first = new Instance(node, "quorumkeep.jpa.write-plaintext" + COLUMNS);
        Instance second = new Instance(node, "quorumkeep.jpa.read-plaintext" + COLUMNS)) {
      first.stop();
      KeyVersionReport encrypted = second.reEncrypt();
      assertThat(encrypted.plaintext() + encrypted.failed()).isZero();

      try (Instance third = new Instance(node);
          Instance fourth = new Instance(node)) {
        second.stop();
        node.rotateKey("pay/cards");
        await()
            .atMost(Duration.ofMinutes(10))
            .until(() -> third.reEncrypt().valuesByVersion().size() == 1);
        node.revokeKey("pay/cards/1");
        fourth.awaitTraffic(Duration.ofSeconds(2));
        assertThat(third.cards.findAll()).hasSizeGreaterThan(ROWS);
      }
    }
    assertThat(sql.queryForObject("select count(*) from card where email like '%@%'", Long.class))
        .isZero();
  }

  private static String email(long number) {
    return "user" + number + "@example.org";
  }

  /** A running service that looks cards up, adds new ones, and tries to add duplicates. */
  private final class Instance implements AutoCloseable {
    private final ConfigurableApplicationContext context;
    private final CardRepository cards;
    private final CompletableFuture<Void> traffic;
    private final AtomicLong rounds = new AtomicLong();
    private volatile boolean stopped;

    Instance(TestNode node, String... settings) {
      TestIdentity app = node.identity(TestNode.APPLICATION);
      context =
          new SpringApplicationBuilder(CardsApplication.class)
              .web(WebApplicationType.NONE)
              .properties(
                  "spring.datasource.url=" + URL,
                  "spring.jpa.hibernate.ddl-auto=update",
                  "logging.level.org.hibernate=off",
                  "quorumkeep.nodes=" + node.address(),
                  "quorumkeep.ca=" + node.ca(),
                  "quorumkeep.cert=" + app.certificate(),
                  "quorumkeep.key=" + app.privateKey())
              .properties(settings)
              .run();
      cards = context.getBean(CardRepository.class);
      traffic = CompletableFuture.runAsync(this::serve, task -> new Thread(task).start());
      awaitTraffic(Duration.ZERO);
    }

    private void serve() {
      Random random = new Random(7);
      while (!stopped && rounds.incrementAndGet() < 1_000_000) {
        int row = random.nextInt(ROWS);
        assertThat(cards.findByEmail(email(row))).map(Card::number).contains("number " + row);
        if (rounds.get() % 10 == 0) {
          cards.save(new Card("new", email(ROWS + added.incrementAndGet())));
          assertThatThrownBy(() -> cards.save(new Card("duplicate", email(row))))
              .isInstanceOf(DataIntegrityViolationException.class);
        }
        LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
      }
    }

    void awaitTraffic(Duration atLeast) {
      long enough = rounds.get() + 20;
      await()
          .pollDelay(atLeast)
          .atMost(Duration.ofMinutes(1))
          .until(() -> traffic.isDone() || rounds.get() > enough);
    }

    KeyVersionReport reEncrypt() {
      return context.getBean(EncryptedColumns.class).reEncrypt(Card.class);
    }

    void stop() {
      stopped = true;
      try (context) {
        traffic.join();
      }
    }

    @Override
    public void close() {
      stop();
    }
  }
}
