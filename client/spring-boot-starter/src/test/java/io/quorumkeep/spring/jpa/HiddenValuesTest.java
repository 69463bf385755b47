// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Values that a plain query of the mapped table does not show prevent an all-clear. */
@Tag("tools")
@Timeout(180)
class HiddenValuesTest {
  @AutoClose private final Deployment shop = new Deployment();
  private final DataSource h2 =
      new DriverManagerDataSource("jdbc:h2:mem:" + shop.key + ";DB_CLOSE_DELAY=-1");

  @Test
  void givenUncommittedValueOnH2_whenReEncrypted_thenThereIsNoAllClear() {
    Class<?> type =
        Build.CURRENT.compileOne(
            Customer.SOURCE.replace("(searchable = true) @Column(unique = true,", " @Column("));
    Database instance = shop.start(type, h2);

    instance.run(entities -> {
      entities.persist(Deployment.entity(type, Map.of()));
      entities.flush();
      shop.rotate();
      assertThat(instance.columns().reEncrypt(type).failures())
          .asString()
          .contains("open transaction");
    });

    assertThat(instance.columns().reEncrypt(type).failures()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void givenViewInPlaceOfTheTable_whenCounted_thenItIsReported(boolean isH2) {
    Database instance = shop.start(Customer.class, isH2 ? h2 : shop.data);
    instance.sql("alter table Customer rename to hidden");
    instance.sql("create view Customer as select * from hidden where id > 1");

    assertThat(failuresOf(instance.columns())).contains("is a view");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void givenCopyAfterManyOtherRows_whenCounted_thenItIsFoundAlsoAfterARevocation(boolean isH2) {
    Database instance = shop.start(Customer.class, isH2 ? h2 : shop.data);
    instance.save(new Customer(1, "a@x"));
    instance.sql("create table archive as select email as note, 1 as email from Customer");
    instance.sql("insert into archive (note) values ('n')" + ", ('n')".repeat(500));
    assertThat(failuresOf(instance.columns())).isEqualTo("[]");

    instance.sql("insert into archive (note) select note from Customer");

    assertThat(failuresOf(instance.columns())).containsIgnoringCase("archive also has values");
    shop.rotateAndRevoke(() -> instance.columns().reEncrypt(Customer.class));
    assertThat(failuresOf(instance.columns())).containsIgnoringCase("archive may have values");
  }

  @ParameterizedTest
  @CsvSource({
    "denied, revoke all on archive from denied",
    "security, alter table archive enable row level security"
  })
  void givenTableThatTheRoleCannotRead_whenCounted_thenItIsAGapUnlessExcepted(
      String role, String restriction) {
    shop.sql(
        Customer.TABLE
            + Customer.KEY_TABLE
            + "create table archive (note text); create role "
            + role
            + "; grant all on all tables in schema public to "
            + role
            + ";"
            + restriction);
    try (HikariDataSource restricted = Postgres.connect(shop.data.getPoolName())) {
      restricted.setConnectionInitSql("set role " + role);
      EncryptedColumns columns = shop.start(Customer.class, restricted, Customer.NO_DDL).columns();

      assertThat(failuresOf(columns)).contains("public.archive may have values", role);
      assertThat(failuresOf(columns.exceptTables(List.of("public.archive")))).isEqualTo("[]");
    }
  }

  @Test
  void givenUnknownProduct_whenCounted_thenOnlyTheCallerCanVouchForIt() {
    EncryptedColumns columns =
        shop.start(
                Customer.class,
                renamed(h2),
                Map.of("hibernate.dialect", "org.hibernate.dialect.H2Dialect"))
            .columns();

    assertThat(failuresOf(columns)).contains("Other may hide rows");
    assertThat(failuresOf(columns.assumingAllRowsVisible())).isEqualTo("[]");
  }

  private static Object renamed(Object target) {
    ProxyFactory proxy = new ProxyFactory(target);
    proxy.addAdvice(
        (MethodInterceptor)
            call -> {
              Object result =
                  call.getMethod().getName().equals("getDatabaseProductName")
                      ? "Other"
                      : call.proceed();
              return result instanceof Connection || result instanceof DatabaseMetaData
                  ? renamed(result)
                  : result;
            });
    return proxy.getProxy();
  }

  private static String failuresOf(EncryptedColumns columns) {
    return columns.countByVersion(Customer.class).failures().toString();
  }
}
