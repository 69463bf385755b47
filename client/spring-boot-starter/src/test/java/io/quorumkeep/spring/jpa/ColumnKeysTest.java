// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumkeep.client.KeyNames;
import io.quorumkeep.v1.Permission;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.hibernate.Session;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.NaturalId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No value commits without its key, and keys are replaced beside running instances. */
@Tag("tools")
@Timeout(180)
class ColumnKeysTest {
  @AutoClose private final Deployment shop = new Deployment();

  @Entity(name = "Login")
  static class Login {
    @Id long id;

    @NaturalId
    @Encrypted(searchable = true)
    String email = "a@x";

    @ElementCollection Set<Alias> aliases = new HashSet<>(Set.of(new Alias("a"), new Alias("b")));
  }

  @Embeddable
  record Alias(@Encrypted(searchable = true) @Column(nullable = false) String handle) {}

  @Entity(name = "Device")
  static class Device {
    @Id
    @Encrypted(searchable = true)
    String serial = "s1";
  }

  @Entity(name = "Seat")
  @DynamicUpdate
  static class Seat {
    @Id long id;
    int team;
    int visits;

    @Encrypted(searchable = true)
    String email = "a@x";
  }

  @Test
  void givenDatabaseCopiedUnderAnInstance_whenItGoesOn_thenItUsesTheCopiedKey() throws Exception {
    HikariDataSource source = shop.newDatabase();
    shop.start(source, Customer.class).save(new Customer(1, "a@x"));
    Database staging = shop.start(Customer.class);
    staging.save(new Customer(5, "e@x"));

    Postgres.restore(source, shop.data);

    assertThat(staging.hql(Customer.FIND, "a@x")).isEqualTo("[1]");
    assertThatThrownBy(() -> staging.save(new Customer(3, "a@x")))
        .hasStackTraceContaining("duplicate key");
    staging.save(new Customer(2, "b@x"));
    assertThat(shop.start(Customer.class).hql("select email from Customer order by id"))
        .isEqualTo("[a@x, b@x]");
  }

  @Test
  void givenRestoreFromBeforeAMigration_whenARowIsUpdated_thenItsKeyCommitsWithIt()
      throws Exception {
    shop.sql(
        Customer.TABLE + Customer.KEY_TABLE + "insert into customer values (1, 'ann', 'a@x', 'n')");
    HikariDataSource backup = shop.newDatabase();
    Postgres.restore(shop.data, backup);
    Database migrating = shop.start(Customer.class, "read-plaintext" + Customer.COLUMNS);

    Postgres.restore(backup, shop.data);
    migrating.run(entities -> entities.find(Customer.class, 1L).name = "anna");

    assertThat(shop.start(Customer.class).hql(Customer.FIND, "a@x")).isEqualTo("[1]");
  }

  @Test
  void givenKeyRowThatIsLost_whenAnInstanceGoesOn_thenItNeitherWritesNorMisses() {
    Database instance = shop.start(Customer.class);
    instance.save(new Customer(1, "a@x"));

    assertThatThrownBy(() ->
            instance.run(entities -> {
              entities.createQuery(Customer.FIND).setParameter("value", "b@x").getResultList();
              shop.sql("delete from quorumkeep_column_key");
              entities.persist(new Customer(2, "b@x"));
            }))
        .hasStackTraceContaining("has no key for");

    assertThatThrownBy(() -> instance.hql(Customer.FIND, "a@x"))
        .hasStackTraceContaining("has no key for");
    assertThat(instance.columns().countByVersion(Customer.class).failed()).isOne();
  }

  @Test
  void givenNewKeyThatIsUndone_whenItsValuesCommit_thenTheyAreRefused() {
    Database instance = shop.start(Customer.class);
    shop.sql("delete from quorumkeep_column_key");

    assertThatThrownBy(() ->
            instance.run(entities -> {
              entities.persist(new Customer(1, "a@x"));
              entities.flush();
              entities.createNativeQuery("delete from quorumkeep_column_key").executeUpdate();
            }))
        .hasStackTraceContaining("replaced or removed");

    assertThat(instance.column("select id from customer")).isEqualTo("[]");
  }

  @Test
  void givenValueWrittenAfterARotation_whenTheFormerVersionIsRevoked_thenItIsStillRead() {
    Database instance = shop.start(Customer.class);

    shop.rotateAndRevoke(() -> instance.save(new Customer(1, "a@x")));

    assertThat(instance.hql("select email from Customer")).isEqualTo("[a@x]");
    assertThat(instance.columns().countByVersion(Customer.class).failures())
        .singleElement()
        .asString()
        .contains("an earlier key version may open");
  }

  @Test
  void givenOnlyTheRightToDecrypt_whenASearchableValueIsUsed_thenItIsFoundButNotWritten() {
    shop.start(Customer.class).save(new Customer(1, "a@x"));
    Deployment.NODE.grant("reader", shop.key, Permission.PERMISSION_DECRYPT);
    Database reader = shop.start(Customer.class, Deployment.NODE.client("reader"));

    assertThat(reader.hql("select id from Customer where :value is null or email = :value", "a@x"))
        .isEqualTo("[1]");
    assertThatThrownBy(() -> reader.hql("update Customer set email = :value", "b@x"))
        .hasStackTraceContaining("PermissionDenied");
  }

  @Test
  void givenOpenTransaction_whenTheKeyIsReplaced_thenTheReplacementWaitsForItsValue() {
    Database instance = shop.start(Customer.class);
    CompletableFuture<KeyVersionReport> report =
        instance.get(entities -> {
          entities.persist(new Customer(1, "a@x"));
          entities.flush();
          shop.rotate();
          var running =
              CompletableFuture.supplyAsync(() -> instance.columns().reEncrypt(Customer.class));
          awaitBackend(instance, "query like 'select distinct virtualtransaction%'");
          assertThat(instance.column("select envelope from quorumkeep_column_key"))
              .contains(" next ");
          return running;
        });

    assertThat(report.join())
        .isEqualTo(
            new KeyVersionReport(
                2, 2, Map.of(KeyNames.expand(shop.key + "/2"), 2L), 0, 0, List.of()));
    assertThat(instance.hql(Customer.FIND, "a@x")).isEqualTo("[1]");
  }

  static void awaitBackend(Database instance, String condition) {
    await()
        .atMost(Duration.ofSeconds(50))
        .until(() ->
            !instance
                .column(
                    "select 1 from pg_stat_activity where datname = current_database() and "
                        + condition)
                .equals("[]"));
  }

  @Test
  void givenRowThatCannotBeRewritten_whenTheKeyIsReplaced_thenItIsStillFoundUntilItIs() {
    Database instance = shop.start(Customer.class);
    instance.save(new Customer(1, "a@x"), new Customer(2, "b@x"));
    shop.sql("alter table customer add constraint frozen check (id <> 1) not valid");
    shop.rotate();

    assertThat(instance.columns().reEncrypt(Customer.class).failures())
        .asString()
        .contains("has not ended", "SQLSTATE 23514");
    assertThat(instance.hql(Customer.FIND, "a@x") + instance.hql(Customer.FIND, "b@x"))
        .isEqualTo("[1][2]");

    shop.sql("alter table customer drop constraint frozen");
    assertThat(instance.columns().reEncrypt(Customer.class).failures()).isEmpty();
    assertThat(instance.hql("select count(distinct email) from Customer")).isEqualTo("[2]");
  }

  @Test
  void givenRowFromAnOldBackup_whenItsKeyIsRetired_thenItIsReadAndRewritten() {
    Database instance = shop.start(Customer.class);
    instance.save(new Customer(1, "a@x"));
    shop.sql("create table saved as select email as old from customer");
    shop.rotateAndRevoke(() -> instance.columns().reEncrypt(Customer.class));
    shop.rotateAndRevoke(() -> instance.columns().reEncrypt(Customer.class));

    Database running = shop.start(Customer.class);
    shop.sql("update customer set email = (select old from saved)");

    assertThatThrownBy(() -> shop.start(Customer.class)).hasMessageContaining("retired column key");
    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> running.hql(Customer.FIND, "a@x"))
                .hasStackTraceContaining("retired column key"));
    assertThat(instance.columns().reEncrypt(Customer.class).rewritten()).isOne();
    assertThat(instance.hql(Customer.FIND, "a@x")).isEqualTo("[1]");
  }

  @Test
  void givenNaturalIdAndSet_whenTheirKeysAreBeingReplaced_thenHibernateFindsTheRows() {
    Database instance = shop.start(Login.class);
    instance.save(new Login());
    shop.beginReplacement(instance);

    instance.run(entities ->
        entities
            .unwrap(Session.class)
            .bySimpleNaturalId(Login.class)
            .load("a@x")
            .aliases
            .remove(new Alias("a")));

    assertThat(instance.columns().reEncrypt(Login.class).failures()).isEmpty();
    assertThat(instance.hql("select a.handle from Login l join l.aliases a")).isEqualTo("[b]");
  }

  @Test
  void givenNaturalIds_whenLoadedTogether_thenNoneIsMissed() {
    Database instance = shop.start(Login.class);
    instance.save(new Login());

    List<Login> found =
        instance.get(entities ->
            entities
                .unwrap(Session.class)
                .byMultipleNaturalId(Login.class)
                .enableOrderedReturn(false)
                .multiLoad("a@x", "z"));

    assertThat(found).filteredOn(Objects::nonNull).hasSize(1);
  }

  @Test
  void givenSearchableId_whenReEncrypted_thenItStaysAndTheReportSaysSo() {
    Database instance = shop.start(Device.class);
    instance.save(new Device());

    shop.rotateAndRevoke(() ->
        assertThat(instance.columns().reEncrypt(Device.class).failures())
            .singleElement()
            .asString()
            .contains("An ID"));

    assertThat(instance.get(entities -> entities.find(Device.class, "s1")).serial).isEqualTo("s1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"(team, email)", "(email) where team = 0"})
  void givenUniqueIndexInTheDatabase_whenItsOtherColumnChanges_thenDuplicatesAreRefused(
      String index) {
    Database instance = shop.start(Seat.class);
    shop.sql("create unique index on seat " + index);
    instance.save(new Seat());
    shop.sql("create table saved as select email as old from seat");
    shop.beginReplacement(instance);
    instance.save(Deployment.entity(Seat.class, Map.of("id", 1, "team", 1)));
    shop.sql("update seat set email = (select old from saved) where id = 0");

    instance.run(entities -> entities.find(Seat.class, 1L).visits++);

    assertThat(instance.column("select count(distinct email) from seat")).isEqualTo("[2]");
    assertThatThrownBy(() -> instance.run(entities -> entities.find(Seat.class, 1L).team = 0))
        .hasStackTraceContaining("duplicate key");
    assertThatThrownBy(() ->
            instance.run(entities -> {
              entities.find(Seat.class, 1L).visits++;
              entities.flush();
              entities.persist(Deployment.entity(Seat.class, Map.of("id", 2)));
            }))
        .hasStackTraceContaining("duplicate key");
    assertThatThrownBy(() -> instance.hql("update Seat set team = 0"))
        .hasStackTraceContaining("could miss a duplicate");
  }

  @Test
  void givenOldSnapshot_whenTheKeyIsReplaced_thenTheReplacementWaitsForIt() {
    Database instance = shop.start(Customer.class);
    CompletableFuture<KeyVersionReport> report =
        instance.get(entities -> {
          entities
              .createNativeQuery("set transaction isolation level repeatable read")
              .executeUpdate();
          entities.find(Customer.class, 1L);
          shop.rotate();
          var running =
              CompletableFuture.supplyAsync(() -> instance.columns().reEncrypt(Customer.class));
          awaitBackend(instance, "query like '%pid from pg_locks'");
          entities.persist(new Customer(1, "a@x"));
          return running;
        });

    assertThat(report.join().failures()).isEmpty();
    assertThat(instance.hql(Customer.FIND, "a@x")).isEqualTo("[1]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@ManyToOne JOIN Customer boss",
        "@ElementCollection @CollectionTable(joinColumns = JOIN) List<String> tags"
      })
  void givenJoinWithoutAForeignKey_whenReEncrypted_thenItsTargetStays(String association) {
    String join =
        "@JoinColumn(name = \"ref\", referencedColumnName = \"email\","
            + " foreignKey = @ForeignKey(ConstraintMode.NO_CONSTRAINT))";
    Class<?> type =
        Build.CURRENT.compileOne(
            Customer.SOURCE.replace(
                "long id;", "long id; " + association.replace("JOIN", join) + ";"));
    Database instance = shop.start(type);
    shop.rotate();

    assertThat(instance.columns().reEncrypt(type).failures())
        .asString()
        .contains("cannot be rewritten");
  }

  @Test
  void givenReplacement_whenAValueStaysInItsRowOrIsInATuple_thenTheStatementRuns() {
    Database instance = shop.start(Customer.class);
    instance.save(new Customer(1, "a@x"));
    shop.beginReplacement(instance);

    assertThat(instance.hql("select id from Customer where (email, name) = (:value, 'ann')", "a@x"))
        .isEqualTo("[1]");
    assertThat(instance.hql("update Customer c set c.email = coalesce(:value, c.email)", "b@x"))
        .isEqualTo("1");
  }
}
