// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.KeyNames;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.spring.QuorumkeepProperties;
import io.quorumkeep.test.TestNode;
import io.quorumkeep.v1.Permission;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.OrderColumn;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries, migrations and re-encryption, with a real node. */
@Timeout(120)
class EncryptedColumnsTest {
  private static final String ANN = "ann@example.org";
  private static final String BOB = "bob@example.org";

  private static TestNode node;
  private static Database shop;
  private static volatile String caller = TestNode.APPLICATION;

  static class Converter extends EncryptedStringConverter {
    Converter() {
      super(node.client().envelope("pay/card"), "");
    }
  }

  static class ListConverter extends EncryptingConverter<List<String>> {
    ListConverter() {
      super(node.client(caller).envelope("pay/card"), "");
    }

    @Override
    protected byte[] toBytes(List<String> value) {
      return EncryptedStringConverter.utf8(String.join(",", value));
    }

    @Override
    protected List<String> fromBytes(byte[] bytes) {
      return new ArrayList<>(List.of(new String(bytes, UTF_8).split(",", -1)));
    }
  }

  @Embeddable
  static class Phone {
    @Encrypted
    @Column(length = 1024)
    String number = "555";
  }

  @Entity(name = "Customer")
  static class Customer {
    @Id long id;
    String name = "name";

    @Encrypted(searchable = true)
    @Column(unique = true)
    String email = "";

    @Encrypted
    @Column(length = 1024)
    String note = "same";

    @Encrypted
    @Column(length = 1024)
    @Nullable String remark;

    @Encrypted
    @Column(length = 1024)
    LocalDate born = LocalDate.of(1990, 1, 2);

    @Encrypted
    @Column(length = 1024)
    byte[] scan = {1, 2};

    @Convert(converter = Converter.class)
    @Column(length = 1024)
    String legacy = "old";

    @ElementCollection @OrderColumn List<Phone> phones = new ArrayList<>(List.of(new Phone()));

    @ElementCollection
    @Convert(converter = Converter.class)
    @Column(length = 1024)
    List<String> cards = new ArrayList<>(List.of("4111", "5500"));

    @Override
    public String toString() {
      return Long.toString(id);
    }
  }

  @Entity(name = "Account")
  static class Account {
    @Id long id;

    @Encrypted(searchable = true)
    @Column(unique = true)
    String email = "";

    @Encrypted
    @Column(length = 1024)
    String note = "note";
  }

  @Entity(name = "Tagged")
  static class Tagged {
    @Id long id;

    @Convert(converter = ListConverter.class)
    @Column(length = 1024)
    List<String> tags = new ArrayList<>(List.of("a"));
  }

  @Entity(name = "Party")
  @Inheritance(strategy = InheritanceType.JOINED)
  static class Party {
    @Id long id;

    @Encrypted
    @Column(length = 1024)
    String note = "same";
  }

  @Entity(name = "Person")
  static class Person extends Party {
    @Encrypted
    @Column(length = 1024)
    String passport = "X1";
  }

  @BeforeAll
  static void start() {
    node = TestNode.start("pay/card", "pay/rotated", "pay/revoked");
    shop = open("shop", Database.PLAIN, Customer.class, Party.class, Person.class);
    shop.save(customer(1, ANN), customer(2, BOB), new Person());
  }

  @AfterAll
  static void stop() {
    shop.close();
    node.close();
  }

  private static Database open(
      String name, QuorumkeepProperties.Jpa settings, Class<?>... entities) {
    return Database.open(name, settings, node.client()::envelope, entities).started();
  }

  private static Customer customer(long id, String email) {
    Customer customer = new Customer();
    customer.id = id;
    customer.email = email;
    return customer;
  }

  private static Account account(long id, String email) {
    Account account = new Account();
    account.id = id;
    account.email = email;
    return account;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "select c.id from Customer c where c.email = :value | [1]",
        "select c.id from Customer c where :value <> c.email | [2]",
        "update Person set passport = :value where note is not null | 1",
        "delete from Person where id = 9 | 0",
        "select c.id from Customer c where c.email in (:value, :value) | [1]",
        "select count(distinct c.email) from Customer c | [2]",
        "select c.id from Customer c join Customer o on o.email = c.email where o.id = 2 | [2]",
        "select c.id from Customer c where c.email in (select o.email"
            + " from Customer o where o.id = 1) | [1]",
        "select c.note from Customer c order by c.id | [same, same]",
        "select c.legacy from Customer c where c.id = 1 | [old]",
        "select count(c.note) from Customer c where c.legacy is not null | [2]",
        "select coalesce(c.legacy, c.legacy) from Customer c where c.id = 1 | [old]",
        "select distinct c from Customer c left join fetch c.phones order by c.id | [1, 2]",
        "select c.note from Customer c group by c.id, c.note | [same, same]",
        "select (select o.note from Customer o where o.id = c.id) fro"
            + "m Customer c | [same, same]",
        "select c.born from Customer c where c.id = 1 | [1990-01-02]",
        "select p.number from Customer c join c.phones p where c.id = 1 | [555]",
        "update Customer set remark = :value | 2",
        "update Customer set remark = null | 2"
      })
  void givenQueryThatCanBeRight_whenRun_thenItIs(String query, String result) {
    assertThat(shop.hql(query, ANN)).isEqualTo(result);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "delete from Customer where legacy <> :value",
        "delete from Customer where note = :value",
        "select c from Customer c where c.email = 'bob'",
        "update Person set passport = 'X2'",
        "update Customer set remark = 'plain'",
        "update Customer set remark = null where note <> 'same'",
        "select c from Customer c where c.legacy in (:value)",
        "select c from Customer c where c.email like :value",
        "select c from Customer c where c.email > :value",
        "select c from Customer c where c.email between :value and 'z'",
        "select c from Customer c where upper(c.email) = :value",
        "select c from Customer c order by c.email",
        "select c.email as e from Customer c order by e",
        "select distinct c.note from Customer c",
        "select count(*) from Customer c group by c.legacy",
        "select count(distinct c.note) from Customer c",
        "select max(c.note) from Customer c",
        "select c.note from Customer c union select o.note from Customer o",
        "select c from Customer c where c.email = c.name",
        "select c from Customer c where c.name in (select o.note from Customer o)",
        "select c from Customer c join c.phones p where p.number = :value",
        "select c from Customer c where :value member of c.cards",
        "select t.n from (select c.note as n from Customer c) t where t.n = :value",
        "select case c.note when :value then 1 else 0 end from Customer c",
        "select row_number() over (partition by c.note) from Customer c",
        "select c from Customer c join c.cards d where d = :value",
        "update Customer set remark = name",
        "update Customer set name = note",
        "update Customer set remark = note",
        "update Customer set remark = concat(name, 'x')",
        "insert into Customer (id, note) select c.id + 9, c.name from Customer c",
        "delete from Person where passport <> :value"
      })
  void givenQueryThatWouldBeWrong_whenRun_thenItIsRefusedBeforeItRuns(String query) {
    assertThatThrownBy(() -> shop.hql(query, ANN))
        .hasStackTraceContaining("The encrypted attribute");

    assertThat(shop.hql("select count(*) from Customer", "")).isEqualTo("[2]");
  }

  @Test
  void givenCriteriaThatReuseAPath_whenItIsSelectedAndSorted_thenRefused() {
    assertThatThrownBy(() ->
            shop.run(entities -> {
              var query = entities.getCriteriaBuilder().createQuery();
              var note = query.from(Customer.class).get("note");
              entities
                  .createQuery(query.select(note).orderBy(entities.getCriteriaBuilder().asc(note)))
                  .getResultList();
            }))
        .hasStackTraceContaining("Customer.note cannot be sorted");
  }

  @Test
  void givenEntity_whenRead_thenNothingIsWrittenAndTheTableHasNoPlaintext() {
    String select =
        "select concat(email, note, born, rawtohex(scan), rawtohex(legacy)) from Customer";
    String stored = shop.column(select);

    assertThat(shop.get(entities -> entities.find(Customer.class, 1L)).scan).containsExactly(1, 2);

    assertThat(shop.column(select)).isEqualTo(stored).doesNotContain("example.org", "1990-01-02");
    assertThatThrownBy(() -> shop.save(customer(3, ANN))).hasStackTraceContaining("Unique index");
  }

  @Test
  void givenMutableType_whenReadWithOnlyDecrypt_thenItLoadsAndChangesAreStillSeen() {
    try (Database writer = open("tagged", Database.PLAIN, Tagged.class)) {
      writer.save(new Tagged());
      writer.run(entities -> entities.find(Tagged.class, 0L).tags.add("b"));
    }
    node.grant("reader", "pay/card", Permission.PERMISSION_DECRYPT);
    caller = "reader";

    try (Database reader = open("tagged", Database.PLAIN, Tagged.class)) {
      assertThat(reader.get(entities -> entities.find(Tagged.class, 0L)).tags)
          .containsExactly("a", "b");
    }
  }

  @Test
  void givenRotation_whenReEncrypted_thenBadRowsAreNamedAndTheOldVersionCanBeRevoked() {
    var settings = new QuorumkeepProperties.Jpa("pay/rotated", "");
    try (Database one = open("rotated", settings, Account.class);
        Database other = open("rotated", settings, Account.class)) {
      one.save(IntStream.range(0, 450).mapToObj(id -> account(id, "user" + id)).toArray());
      one.sql("update Account set note = email where id = 7");
      node.rotateKey("pay/rotated");
      List<Long> progress = new ArrayList<>();

      KeyVersionReport report =
          one.columns().reEncrypt(Account.class, step -> progress.add(step.read()));

      assertThat(report.rewritten()).isEqualTo(899);
      assertThat(report.failures())
          .singleElement()
          .extracting(KeyVersionReport.Failure::row)
          .isEqualTo(List.of(7L));
      assertThat(progress).hasSizeGreaterThan(4).isSorted().endsWith(900L);
      one.sql("delete from Account where id = 7");
      assertThat(one.columns().reEncrypt(Account.class))
          .isEqualTo(
              new KeyVersionReport(
                  898, 0, Map.of(KeyNames.expand("pay/rotated/2"), 898L), 0, 0, List.of()));
      Envelope cache = node.client().envelope("pay/rotated");
      int held = cache.cachedKeys();
      node.revokeKey("pay/rotated/1");
      await().until(() -> cache.cachedKeys() < held);
      assertThat(other.hql("select a.note from Account a where a.email = :value", "user8"))
          .isEqualTo("[note]");
    }
  }

  @Test
  void givenCollectionsAndSubclasses_whenCounted_thenEveryValueIsFound() {
    assertThat(shop.columns().countByVersion(Customer.class).read()).isGreaterThanOrEqualTo(16);
    assertThat(shop.columns().countByVersion(Party.class).read()).isEqualTo(2);
  }

  @Test
  void givenRevokedKey_whenLookedUp_thenTheColumnKeyIsOutOfReachToo() {
    try (Database accounts =
        open("revoked", new QuorumkeepProperties.Jpa("pay/revoked", ""), Account.class)) {
      accounts.save(account(1, ANN));

      node.revokeKey("pay/revoked");

      await()
          .untilAsserted(() ->
              assertThatThrownBy(
                      () -> accounts.hql("select a.id from Account a where a.email = :value", ANN))
                  .hasStackTraceContaining("QuorumkeepException"));
    }
  }

  @Test
  void givenPlaintextRows_whenMigratedInSteps_thenLookupsAndUniquenessHoldThroughout() {
    List<String> both = List.of("account.email", "account.note");
    String lookup = "select a.id from Account a where a.email = :value";
    try (Database first =
            open(
                "migrated",
                new QuorumkeepProperties.Jpa("pay/card", "", both, List.of()),
                Account.class);
        Database second =
            open(
                "migrated",
                new QuorumkeepProperties.Jpa("pay/card", "", List.of(), both),
                Account.class);
        Database third = open("migrated", Database.PLAIN, Account.class)) {
      first.save(account(1, ANN));
      second.save(account(2, BOB));
      assertThat(first.column("select email from Account order by id"))
          .startsWith("[" + ANN + ", quorumkeep:");

      for (Database step : List.of(first, second)) {
        assertThat(step.hql(lookup, ANN) + step.hql(lookup, BOB)).isEqualTo("[1][2]");
        assertThat(step.hql("select a.id from Account a where a.email not in (:value)", ANN))
            .isEqualTo("[2]");
        assertThat(step.hql("select a.id from Account a where a.email <> :value", BOB))
            .isEqualTo("[1]");
        for (String taken : List.of(ANN, BOB)) {
          assertThatThrownBy(() -> step.save(account(3, taken)))
              .hasStackTraceContaining("Unique index");
        }
      }
      assertThatThrownBy(() -> third.hql("select a from Account a", ""))
          .hasStackTraceContaining("is not encrypted");
      assertThatThrownBy(() -> first.columns().reEncrypt(Account.class))
          .hasMessageContaining("still written as plaintext");

      assertThat(second.columns().reEncrypt(Account.class).plaintext()).isZero();
      assertThat(third.hql(lookup, ANN)).isEqualTo("[1]");
      third.sql("delete from quorumkeep_column_key");
    }
    assertThatThrownBy(() -> open("migrated", Database.PLAIN, Account.class))
        .hasMessageContaining("has no key for account.email");
  }

  /** Computed with Python from the guide. The format is permanent: never change this. */
  @Test
  void givenKnownKey_whenEncryptedDeterministically_thenTheBytesAreThoseOfTheSpecification() {
    byte[] key = new byte[DeterministicCipher.KEY_BYTES];
    key[0] = 1;

    byte[] ciphertext = DeterministicCipher.encrypt(key, ANN.getBytes(UTF_8));

    assertThat(HexFormat.of().formatHex(ciphertext))
        .isEqualTo("d1f22dc99c0824a2359d4489ef77e72c309cf4ce0b278febb9af4e71776e2d00");
    ciphertext[20] ^= 1;
    assertThat(DeterministicCipher.decrypt(key, ciphertext)).isNull();
  }
}
