// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.KeyNames;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.test.TestNode;
import io.quorumkeep.v1.Permission;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.jdbc.core.JdbcTemplate;

/** Follows the guide from a database that release 0.4 wrote to the end of a compromise. */
@Tag("tools")
@Timeout(180)
class UpgradeTest {
  @AutoClose private final Deployment shop = new Deployment();

  private static final int ROWS = 1_000;

  private final AtomicInteger nextId = new AtomicInteger(ROWS);
  private final List<Integer> committed =
      new CopyOnWriteArrayList<>(IntStream.range(0, ROWS).boxed().toList());

  @Test
  void givenDatabaseOfRelease_whenUpgradedAndCompromisedUnderTraffic_thenNoRequestFails() {
    Class<?> former = Build.RELEASED.compileOne(Customer.SOURCE);
    Database released = shop.start(Build.RELEASED, former);
    released.save(committed.stream().map(id -> row(former, id, id)).toArray());
    JdbcTemplate sql = new JdbcTemplate(shop.data);
    byte[] leaked =
        Deployment.NODE
            .client()
            .envelope(shop.key)
            .decrypt(
                Base64.getDecoder()
                    .decode(
                        sql.queryForObject(
                            "select envelope from quorumkeep_column_key", String.class)),
                "\0column key customer.email".getBytes(UTF_8));

    Database current = shop.start(Customer.class, Customer.NO_DDL);
    try (Traffic upgraded = new Traffic(current, Customer.class)) {
      try (Traffic old = new Traffic(released, former)) {
        shop.rotate();
        assertThat(current.columns().reEncrypt(Customer.class).failures())
            .asString()
            .contains("replace-legacy-keys");
        old.awaitRequests();
        upgraded.awaitRequests();
      }
      assertThat(rowsOpenedBy(leaked, sql)).isGreaterThan(ROWS);

      Database replacing = shop.start(Customer.class, Customer.NO_DDL, "replace-legacy-keys=true");
      try (Traffic other = new Traffic(replacing, Customer.class)) {
        String grant =
            Deployment.NODE.grant(
                TestNode.APPLICATION, shop.key, Permission.PERMISSION_RETRIEVE_COMPROMISED_KEY);
        Deployment.NODE.rotateKey(shop.key);
        List.of("/1", "/2").forEach(version -> Deployment.NODE.revokeKey(shop.key + version));
        other.awaitRequests();
        KeyVersionReport report = replacing.columns().reEncrypt(Customer.class);
        assertThat(report.failures()).isEmpty();
        assertThat(report.valuesByVersion()).containsOnlyKeys(KeyNames.expand(shop.key + "/3"));
        Envelope cache = Deployment.NODE.client().envelope(shop.key);
        int held = cache.cachedKeys();
        Deployment.NODE.revokeGrant(grant);
        await().until(() -> cache.cachedKeys() < held);
        other.awaitRequests();
      }
    }

    assertThat(rowsOpenedBy(leaked, sql)).isZero();
    KeyVersionReport last = current.columns().countByVersion(Customer.class);
    assertThat(List.of(last.read(), last.failed())).containsExactly(2L * committed.size(), 0L);
    assertThatThrownBy(() -> shop.start(Build.RELEASED, former, Customer.NO_DDL))
        .hasMessageContaining("base64");
  }

  @Test
  void givenOffsetsOfRelease_whenTheKeyIsReplaced_thenTheyAreDroppedOnlyIfTheMappingSaysSo() {
    String source = Customer.SOURCE.replace("String email", "java.time.OffsetDateTime email");
    Class<?> former = Build.RELEASED.compileOne(source);
    OffsetDateTime time = OffsetDateTime.parse("2020-08-21T12:00-07:00");
    shop.start(Build.RELEASED, former).save(Deployment.entity(former, Map.of("email", time)));
    shop.rotate();
    String lookup = "select email from Customer where email = :value";

    Class<?> same = Build.CURRENT.compileOne(source);
    Database keeping = shop.start(same, "replace-legacy-keys=true");
    assertThat(keeping.columns().reEncrypt(same).failures()).asString().contains("NORMALIZE_UTC");
    assertThat(keeping.hql(lookup, time)).isEqualTo("[" + time + "]");

    Class<?> utc =
        Build.CURRENT.compileOne(
            source.replace(
                "java.time",
                "@org.hibernate.annotations.TimeZoneStorage("
                    + "org.hibernate.annotations.TimeZoneStorageType.NORMALIZE_UTC) java.time"));
    Database dropping = shop.start(utc, "replace-legacy-keys=true");
    assertThat(dropping.columns().reEncrypt(utc).failures()).isEmpty();
    assertThat(dropping.hql(lookup, time)).isEqualTo("[2020-08-21T19:00Z]");
  }

  @Test
  void givenKeyOfRelease_whenItOnlyMovesToAnotherKey_thenNoReportIsAnAllClear() {
    shop.start(Build.RELEASED, Build.RELEASED.compileOne(Customer.SOURCE));
    String next = "key=" + Deployment.newKey();

    shop.start(Customer.class, next, "read-keys=" + shop.key).columns().reEncrypt(Customer.class);

    assertThat(shop.start(Customer.class, next).columns().countByVersion(Customer.class).failures())
        .asString()
        .contains("replace-legacy-keys");
  }

  private static long rowsOpenedBy(byte[] key, JdbcTemplate sql) {
    return sql
        .queryForList("select decode(substr(email, 12), 'base64') from customer", byte[].class)
        .stream()
        .filter(value ->
            new Generation(Objects.requireNonNull(Generation.idOf(value)), false, "")
                    .decrypt(key, value)
                != null)
        .count();
  }

  private static Object row(Class<?> type, int id, int user) {
    return Deployment.entity(type, Map.of("id", id, "email", "user" + user));
  }

  /** Looks rows up, updates and adds them, and tries to add duplicates. */
  private final class Traffic implements AutoCloseable {
    private final AtomicInteger rounds = new AtomicInteger();
    private final CompletableFuture<Void> running;
    private volatile boolean isStopped;

    Traffic(Database instance, Class<?> type) {
      running =
          CompletableFuture.runAsync(() -> serve(instance, type), task -> new Thread(task).start());
    }

    private void serve(Database instance, Class<?> type) {
      SplittableRandom random = new SplittableRandom(7);
      while (!isStopped && rounds.incrementAndGet() < 100_000) {
        int id = committed.get(random.nextInt(committed.size()));
        assertThat(instance.hql("select note from Customer where email = :value", "user" + id))
            .isEqualTo("[n]");
        instance.run(entities ->
            new DirectFieldAccessor(entities.find(type, (long) id))
                .setPropertyValue("name", "name " + rounds));
        int added = nextId.getAndIncrement();
        assertThatThrownBy(() -> instance.save(row(type, added, id)))
            .hasStackTraceContaining("duplicate key");
        instance.save(row(type, added, added));
        committed.add(added);
      }
    }

    void awaitRequests() {
      int enough = rounds.get() + 30;
      await().atMost(Duration.ofMinutes(1)).until(() -> running.isDone() || rounds.get() > enough);
    }

    @Override
    public void close() {
      isStopped = true;
      running.join();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"+05:45", "America/St_Johns"})
  void givenTimeThatTheReleaseStored_whenLookedUpInAnotherZone_thenItIsFound(String zone) {
    String source =
        "@Entity(name = \"Visit\") public static class Visit { @Id long id;"
            + " @Encrypted(searchable = true) java.time.ZonedDateTime began; }";
    ZonedDateTime time = ZonedDateTime.parse("2020-08-21T12:00-07:00");
    Class<?> old = Build.RELEASED.compileOne(source);
    shop.start(Build.RELEASED, old)
        .save(Deployment.entity(old, Map.of("began", time.withZoneSameInstant(ZoneId.of(zone)))));
    Class<?> type = Build.CURRENT.compileOne(source);
    String find = "select id from Visit where began = :value";

    assertThat(shop.start(type).hql(find, time)).isEqualTo("[0]");

    shop.sql(
        "create table saved as select * from quorumkeep_column_key;"
            + "delete from quorumkeep_column_key; delete from visit");
    Database running = shop.start(type);
    shop.sql("update quorumkeep_column_key set envelope = (select envelope from saved)");
    assertThatThrownBy(() -> running.hql(find, time)).hasStackTraceContaining("Restart");
  }
}
