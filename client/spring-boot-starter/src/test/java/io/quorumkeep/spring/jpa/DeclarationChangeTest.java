// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.client.KeyNames;
import jakarta.persistence.Convert;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The start refuses a change without its migration, and {@code reEncrypt} makes each one. */
@Tag("tools")
@Timeout(180)
class DeclarationChangeTest {
  @AutoClose private final Deployment shop = new Deployment();

  @Embeddable
  static class Address {
    @Encrypted(searchable = true)
    String street = "High";
  }

  @Entity(name = "Buyer")
  static class Buyer {
    @Id long id;
    int visits;

    @Encrypted(searchable = true)
    String surname = "Lee";

    @Embedded @Nullable Address address;
  }

  static class MemoConverter extends EncryptedStringConverter {
    static volatile String key = "";

    MemoConverter() {
      super(Deployment.NODE.client().envelope(key), "");
    }
  }

  @Entity(name = "Memo")
  static class Memo {
    @Id long id;

    @Convert(converter = MemoConverter.class)
    String body = "m";
  }

  private static Class<?> customer(String email, String note) {
    return Build.CURRENT.compileOne(
        Customer.SOURCE
            .replace("@Encrypted ", "@Encrypted(" + note + ") ")
            .replace("searchable = true", email));
  }

  private void assertAllIsRead(Database instance) {
    assertThat(instance.hql("select note from Customer where email = :value", "a@x"))
        .isEqualTo("[n]");
  }

  @Test
  void givenRemainingPlaintext_whenTheLastStepStarts_thenItIsRefused() {
    Database second = shop.start(Customer.class, "read-plaintext" + Customer.COLUMNS);
    second.save(IntStream.range(0, 30).mapToObj(id -> new Customer(id, "u" + id)).toArray());
    shop.sql("update customer set email = 'a@x', note = 'n' where id = 15");

    assertThatThrownBy(() -> shop.start(Customer.class, "read-plaintext=customer.note"))
        .hasMessageContaining("read-plaintext=customer.email");
    assertThatThrownBy(() -> shop.start(Customer.class, "read-plaintext=customer.email"))
        .hasMessageContaining("read-plaintext=customer.note");
    assertThat(
            shop.start(Customer.class, "skip-stored-value-check=true")
                .columns()
                .countByVersion(Customer.class)
                .failed())
        .isEqualTo(2);

    second.columns().reEncrypt(Customer.class);
    assertAllIsRead(shop.start(Customer.class));
  }

  @Test
  void givenRename_whenTheFormerBindingIsRead_thenTheValuesMove() {
    Class<?> former =
        customer("searchable = true, binding = \"old.email\"", "binding = \"old.note\"");
    shop.start(former).save(Deployment.entity(former, Map.of("email", "a@x")));
    assertThatThrownBy(() -> shop.start(Customer.class)).hasMessageContaining("readBinding");
    assertThatThrownBy(() -> shop.start(customer("searchable = true, binding = \"old.email\"", "")))
        .hasMessageContaining("note cannot open a stored value");

    Class<?> moving =
        customer("searchable = true, readBinding = \"old.email\"", "readBinding = \"old.note\"");
    Database instance = shop.start(moving);
    assertAllIsRead(instance);
    assertThat(instance.columns().countByVersion(moving).failed()).isEqualTo(2);
    assertThat(instance.columns().reEncrypt(moving).failures()).isEmpty();

    assertAllIsRead(shop.start(Customer.class));
  }

  @Test
  void givenAnotherKey_whenTheFormerIsRead_thenTheValuesMove() {
    String next = Deployment.newKey();
    Database first = shop.start(Customer.class, "read-keys=" + next);
    first.save(new Customer(1, "a@x"));
    assertThatThrownBy(() -> shop.start(Customer.class, "key=" + next))
        .hasMessageContaining("read-keys");

    KeyVersionReport report =
        shop.start(Customer.class, "key=" + next, "read-keys=" + shop.key)
            .columns()
            .reEncrypt(Customer.class);

    assertThat(report)
        .isEqualTo(
            new KeyVersionReport(2, 2, Map.of(KeyNames.expand(next + "/1"), 2L), 0, 0, List.of()));
    assertAllIsRead(first);
    assertAllIsRead(shop.start(Customer.class, "key=" + next));
  }

  @Test
  void givenRandomizedColumn_whenItBecomesSearchableAndBack_thenNoLookupMisses() {
    String lookup = "select id from Customer where note = :value";
    Database randomized = shop.start(Customer.class);
    randomized.save(new Customer(1, "a@x"));
    Class<?> searchable =
        Build.CURRENT.compileOne(
            Customer.SOURCE.replace("@Encrypted ", "@Encrypted(searchable = true) "));
    assertThatThrownBy(() -> shop.start(searchable))
        .hasMessageContaining("read-randomized=customer.note");

    Database moving = shop.start(searchable, "read-randomized=customer.note");
    assertThatThrownBy(() -> moving.hql(lookup, "n"))
        .hasStackTraceContaining("finish its migration");
    assertThat(moving.columns().reEncrypt(searchable).failures()).isEmpty();
    assertThat(shop.start(searchable).hql(lookup, "n")).isEqualTo("[1]");

    assertThat(randomized.columns().reEncrypt(Customer.class).rewritten()).isOne();
    assertThatThrownBy(() -> shop.start(searchable)).hasMessageContaining("read-randomized");
  }

  @Test
  void givenEncryptedColumns_whenDecrypted_thenTheTableHasPlaintext() {
    shop.start(Customer.class).save(new Customer(1, "a@x"));
    Database instance = shop.start(Customer.class, "decrypt" + Customer.COLUMNS);

    assertThat(instance.columns().reEncrypt(Customer.class).plaintext()).isEqualTo(2);

    assertThat(instance.column("select email || note from customer")).isEqualTo("[a@xn]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"select 1", "create unique index on buyer (id, surname)"})
  void givenMigration_whenAnotherAttributeChanges_thenNoOtherRowIsWritten(String index) {
    Database first = shop.start(Buyer.class, "write-plaintext=buyer.surname,buyer.street");
    shop.sql(index + "; create unique index on buyer (visits, street)");
    first.save(new Buyer(), Deployment.entity(Buyer.class, Map.of("id", 1)));

    shop.start(Buyer.class, "read-plaintext=buyer.surname,buyer.street")
        .run(entities -> entities.find(Buyer.class, 1L).visits++);

    assertThat(first.column("select id from buyer where surname = 'Lee'")).isEqualTo("[0]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void givenInstancesInTwoSteps_whenBothWriteAValueAtOnce_thenOneIsRefused(boolean exists) {
    Database first = shop.start(Customer.class, "write-plaintext" + Customer.COLUMNS);
    Database second = shop.start(Customer.class, "read-plaintext" + Customer.COLUMNS);

    if (exists) {
      second.save(new Customer(1, "a@x"));
    }

    CompletableFuture<Void> later =
        first.get(entities -> {
          entities.merge(new Customer(1, "a@x")).name = "anna";
          entities.flush();
          var running = CompletableFuture.runAsync(() -> second.save(new Customer(2, "a@x")));
          ColumnKeysTest.awaitBackend(first, "wait_event_type = 'Lock'");
          return running;
        });

    assertThatThrownBy(later::join).hasStackTraceContaining("duplicate key");
  }

  @Test
  void givenConverterWithAnotherKey_whenTheFormerIsRead_thenTheValuesMove() {
    MemoConverter.key = shop.key;
    shop.start(Memo.class).save(new Memo());
    MemoConverter.key = Deployment.newKey();
    assertThatThrownBy(() -> shop.start(Memo.class)).hasMessageContaining("read-keys");

    shop.start(Memo.class, "read-keys=" + shop.key).columns().reEncrypt(Memo.class);

    assertThat(shop.start(Memo.class).hql("select body from Memo")).isEqualTo("[m]");
  }
}
