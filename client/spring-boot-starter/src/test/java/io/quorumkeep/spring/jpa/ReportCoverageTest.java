// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumkeep.client.KeyNames;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OrderColumn;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.hibernate.envers.AuditReaderFactory;
import org.hibernate.envers.Audited;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** A report covers every stored value, or gives no all-clear. */
@Tag("tools")
@Timeout(180)
class ReportCoverageTest {
  @AutoClose private final Deployment shop = new Deployment();

  private volatile String tenant = "acme";

  @Embeddable
  static class Phone {
    @Encrypted
    @Column(length = 1024)
    String digits = "555";
  }

  @Entity(name = "Contact")
  @Audited
  static class Contact {
    @Id long id;
    @ElementCollection @OrderColumn List<Phone> phones = List.of();
  }

  @Entity(name = "Member")
  @Audited
  static class Member {
    @Id long id;

    @Encrypted(searchable = true)
    String email = "a@x";

    @Embedded Phone phone = new Phone();
  }

  @Entity(name = "Payment")
  static class Payment {
    @Id @GeneratedValue long id;
  }

  @Entity(name = "Card")
  static class Card extends Payment {
    @Encrypted String number = "4111";
  }

  @Entity(name = "Voucher")
  static class Voucher extends Payment {
    String number = "SPRING";
  }

  private Map<String, Object> schemaPerTenant(String tables) {
    shop.sql(Customer.TABLE + Customer.KEY_TABLE);
    for (String name : List.of("acme", "zeta")) {
      shop.sql(
          "create schema "
              + name
              + "; set search_path = "
              + name
              + ";"
              + tables
              + "reset search_path");
    }
    var connections =
        new AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String>() {
          @Override
          protected DataSource selectAnyDataSource() {
            return shop.data;
          }

          @Override
          protected DataSource selectDataSource(String name) {
            return shop.data;
          }

          @Override
          public Connection getConnection(String name) throws SQLException {
            Connection connection = shop.data.getConnection();
            connection.setSchema(name);
            return connection;
          }

          @Override
          public void releaseConnection(String name, Connection connection) throws SQLException {
            connection.setSchema("public");
            connection.close();
          }
        };
    var resolver =
        new CurrentTenantIdentifierResolver<String>() {
          @Override
          public String resolveCurrentTenantIdentifier() {
            return tenant;
          }

          @Override
          public boolean validateExistingCurrentSessions() {
            return false;
          }
        };
    return Map.of(
        "hibernate.multi_tenant_connection_provider",
        connections,
        "hibernate.tenant_identifier_resolver",
        resolver,
        "hibernate.hbm2ddl.auto",
        "none");
  }

  @ParameterizedTest
  @CsvSource({"CURRENT, true", "RELEASED, true", "RELEASED, false"})
  void givenSchemaPerTenant_whenReEncrypted_thenOnlyAllTenantsGiveAnAllClear(
      Build writer, boolean hasKeyTables) {
    Map<String, Object> tenants =
        schemaPerTenant(Customer.TABLE + (hasKeyTables ? Customer.KEY_TABLE : ""));
    Map<String, Class<?>> classes = writer.compile(Customer.SOURCE);
    Database first = shop.start(writer, classes.values(), tenants);
    for (String each : List.of("zeta", "acme")) {
      tenant = each;
      first.save(Deployment.entity(classes.get("Customer"), Map.of("id", 1, "email", "a@x")));
    }
    Database instance = shop.start(Customer.class, tenants, "replace-legacy-keys=true");
    assertThat(instance.hql(Customer.FIND, "a@x")).isEqualTo("[1]");
    EncryptedColumns columns = instance.columns();

    shop.rotateAndRevoke(() -> {
      assertThat(columns.reEncrypt(Customer.class).failures()).asString().contains("forTenants");
      assertThat(columns.forTenants(List.of("acme", "zata")).reEncrypt(Customer.class).failures())
          .asString()
          .contains("zata has none", "zeta.customer");
      KeyVersionReport report =
          columns.forTenants(List.of("acme", "zeta")).reEncrypt(Customer.class);
      assertThat(report.failures()).isEmpty();
      assertThat(report.valuesByVersion()).isEqualTo(Map.of(KeyNames.expand(shop.key + "/2"), 4L));
    });

    tenant = "zeta";
    assertThat(instance.hql("select note from Customer where email = :value", "a@x"))
        .isEqualTo("[n]");
  }

  @Test
  void givenRoutingDataSource_whenCounted_thenOnlyAllTargetsGiveAnAllClear() {
    DataSource other = shop.newDatabase();
    new JdbcTemplate(other).execute(Customer.TABLE);
    var routing =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return tenant;
          }
        };
    routing.setTargetDataSources(Map.of("acme", shop.data, "zeta", other));
    routing.afterPropertiesSet();
    Database instance = shop.start(Customer.class, new LazyConnectionDataSourceProxy(routing));
    assertThat(instance.columns().countByVersion(Customer.class).failures())
        .asString()
        .contains("forDataSources");

    tenant = "zeta";
    assertThatThrownBy(() -> instance.save(new Customer(1, "a@x")))
        .hasStackTraceContaining("needs the table quorumkeep_column_key");
    new JdbcTemplate(other).execute(Customer.KEY_TABLE);
    instance.save(new Customer(1, "a@x"));

    assertThat(
            instance
                .columns()
                .forDataSources(List.of(shop.data))
                .countByVersion(Customer.class)
                .failures())
        .asString()
        .contains("has written to another data source");
    KeyVersionReport report =
        instance.columns().forDataSources(List.of(shop.data, other)).countByVersion(Customer.class);
    assertThat(List.of(report.read(), report.failed())).containsExactly(2L, 0L);
  }

  @Test
  void givenRowLevelSecurity_whenReEncrypted_thenOnlyARoleThatBypassesItReplacesTheKey() {
    Database owner = shop.start(Customer.class);
    owner.save(new Customer(1, "a@x"));
    shop.sql(
        "create role clerk; grant all on all tables in schema public to clerk;"
            + "alter table customer enable row level security");
    try (HikariDataSource restricted = Postgres.connect(shop.data.getPoolName())) {
      restricted.setConnectionInitSql("set role clerk");
      EncryptedColumns columns = shop.start(Customer.class, restricted, Customer.NO_DDL).columns();
      shop.beginReplacement(owner);

      assertThat(columns.reEncrypt(Customer.class).failures())
          .asString()
          .contains("row-level security");
      assertThat(owner.hql(Customer.FIND, "a@x")).isEqualTo("[1]");
      assertThat(columns.forDataSources(List.of(shop.data)).reEncrypt(Customer.class).failures())
          .isEmpty();
    }
  }

  @Test
  void givenHistory_whenReEncrypted_thenItIsReadWithoutTheFormerVersion() {
    Database instance = shop.start(Member.class);
    instance.save(new Member());
    instance.run(entities -> entities.find(Member.class, 0L).email = "b@x");

    shop.rotateAndRevoke(
        () -> assertThat(instance.columns().reEncrypt(Member.class).rewritten()).isEqualTo(6));

    Member first =
        instance.get(entities -> AuditReaderFactory.get(entities).find(Member.class, 0L, 1));
    assertThat(first.email + first.phone.digits).isEqualTo("a@x555");
  }

  @Test
  void givenHistoryOfACollection_whenStarted_thenItIsRefused() {
    assertThatThrownBy(() -> shop.start(Contact.class))
        .hasStackTraceContaining("is in an audited collection");
  }

  @Test
  void givenCopyAndChangedValue_whenCounted_thenBothAreReported() {
    Database instance = shop.start(Customer.class);
    instance.save(new Customer(1, "a@x"));
    shop.sql(
        "create table archive as select note from customer;"
            + "update customer set note = overlay(note placing 'AAAAAAAA' from length(note) - 12)");

    assertThat(instance.columns().countByVersion(Customer.class).failures())
        .hasSize(2)
        .asString()
        .contains("public.archive also has values", "was changed");
  }

  @Test
  void givenUncommittedValue_whenCounted_thenTheCountWaitsForIt() {
    Database instance = shop.start(Customer.class);
    CompletableFuture<KeyVersionReport> report =
        instance.get(entities -> {
          entities.persist(new Customer(1, "a@x"));
          entities.flush();
          var running =
              CompletableFuture.supplyAsync(
                  () -> instance.columns().countByVersion(Customer.class));
          ColumnKeysTest.awaitBackend(instance, "query like 'select distinct virtualtransaction%'");
          return running;
        });

    assertThat(report.join().read()).isEqualTo(2);
  }

  @Test
  void givenSiblingInTheSameColumn_whenReEncrypted_thenItsRowsAreLeftAlone() {
    Database instance =
        shop.start(Payment.class, Card.class, Voucher.class, "read-plaintext=payment.number");
    instance.save(new Card(), new Voucher());

    assertThat(instance.columns().reEncrypt(Card.class).read()).isOne();

    assertThat(
            shop.start(Payment.class, Card.class, Voucher.class).hql("select number from Voucher"))
        .isEqualTo("[SPRING]");
  }

  @Test
  void givenTableThatTenantsShare_whenOneWrites_thenTheOtherFindsTheValue() {
    Class<?> type = Build.CURRENT.compileOne("@Table(schema = \"public\") " + Customer.SOURCE);
    Database instance = shop.start(type, schemaPerTenant(Customer.KEY_TABLE));
    instance.save(Deployment.entity(type, Map.of("email", "a@x")));

    tenant = "zeta";

    assertThat(instance.hql(Customer.FIND, "a@x")).isEqualTo("[0]");
  }

  @Test
  void givenKeysThatJdbcChanges_whenReEncrypted_thenNoRowIsSkipped() {
    shop.sql(
        "create table item (id timestamp primary key, v text); insert into item"
            + " select timestamp '1582-10-01' + n * interval '1 hour', 'x'"
            + " from generate_series(1, 500) n");
    Class<?> type =
        Build.CURRENT.compileOne(
            "@Entity(name = \"Item\") public static class Item {"
                + " @Id java.time.Instant id; @Encrypted String v; }");

    KeyVersionReport report =
        shop.start(type, Customer.NO_DDL, "read-plaintext=item.v").columns().reEncrypt(type);

    assertThat(List.of(report.read(), report.rewritten())).containsOnly(500L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"@Embedded Day day", "@ElementCollection @OrderColumn List<Day> days"})
  void givenConverterThatEnversAppliesAlone_whenStarted_thenItIsRefused(String attribute) {
    Map<String, Class<?>> classes =
        Build.CURRENT.compile(
            """
            @Embeddable public static class Day {
              @Encrypted @Convert(converter = org.hibernate.type.YesNoConverter.class) Boolean sick;
            }
            @Entity(name = "Worker") @org.hibernate.envers.Audited
            public static class Worker { @Id long id;
            """
                + attribute
                + "; }");

    assertThatThrownBy(() ->
            shop.start(
                classes.values(), Map.of("org.hibernate.envers.audit_table_suffix", "History")))
        .hasStackTraceContaining("would be plaintext");
  }

  @Test
  void givenViewAndSubselect_whenTheirTableIsReEncrypted_thenTheyFindItsValues() {
    shop.sql(Customer.TABLE + Customer.KEY_TABLE + "create view shown as select * from customer");
    String fields =
        "{ @Id long id; @Encrypted(searchable = true, binding"
            + " = \"customer.email\") String email; }";
    Map<String, Class<?>> classes =
        Build.CURRENT.compile(
            "@Entity(name = \"Shown\") public static class Shown "
                + fields
                + "@org.hibernate.annotations.Subselect(\"select * from customer\")"
                + "@Entity(name = \"Picked\") public static class Picked "
                + fields);
    Database instance = shop.start(Customer.class, classes.values(), Customer.NO_DDL);
    instance.save(new Customer(1, "a@x"));
    shop.rotate();

    assertThat(instance.columns().reEncrypt(Customer.class).failures()).isEmpty();

    for (String entity : classes.keySet()) {
      assertThat(instance.hql(Customer.FIND.replace("Customer", entity), "a@x")).isEqualTo("[1]");
    }
  }
}
