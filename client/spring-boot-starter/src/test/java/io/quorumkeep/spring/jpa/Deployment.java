// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.spring.QuorumkeepProperties;
import io.quorumkeep.test.TestNode;
import jakarta.persistence.Entity;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.boot.registry.BootstrapServiceRegistryBuilder;
import org.hibernate.cfg.Configuration;
import org.hibernate.cfg.QuerySettings;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.ReflectionUtils;

/** A key of its own on a shared node, databases on PostgreSQL, and instances of an application. */
final class Deployment implements AutoCloseable {
  static final TestNode NODE = TestNode.start();

  private static final AtomicInteger KEYS = new AtomicInteger();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(NODE::close));
  }

  private final Deque<Runnable> closing = new ArrayDeque<>();
  final String key = newKey();
  final HikariDataSource data = newDatabase();

  static String newKey() {
    String name = "shop/k" + KEYS.incrementAndGet();
    NODE.createKey(name);
    return name;
  }

  HikariDataSource newDatabase() {
    HikariDataSource pool = Postgres.newDatabase();
    closing.push(pool::close);
    return pool;
  }

  void sql(String statements) {
    new JdbcTemplate(data).execute(statements);
  }

  /** Returns when the application's client has followed. */
  void rotate() {
    NODE.rotateKey(key);
    NODE.client().envelope(key).refresh();
  }

  /** Rotates, and declares the former version compromised after the steps. */
  void rotateAndRevoke(Runnable steps) {
    Envelope envelope = NODE.client().envelope(key);
    byte[] old = envelope.encrypt(new byte[0], new byte[0]);
    envelope.decrypt(old, new byte[0]);
    rotate();
    steps.run();
    NODE.revokeKey(Envelope.keyVersion(old));
    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> envelope.decrypt(old, new byte[0]))
                .isInstanceOf(QuorumkeepException.class));
  }

  /**
   * Starts an instance. It takes entity classes, properties such as {@code read-keys=pay/card}, a
   * map of Hibernate's settings, and another {@link Build}, data source or client.
   */
  Database start(Object... parts) {
    List<Object> all =
        Stream.of(parts)
            .<Object>flatMap(
                part -> part instanceof Collection<?> several ? several.stream() : Stream.of(part))
            .toList();
    Map<String, String> properties = new HashMap<>(Map.of("jpa.key", key));
    only(all, String.class)
        .map(each -> each.split("=", 2))
        .forEach(pair -> properties.put("jpa." + pair[0], pair[1]));
    var settings =
        new Binder(new MapConfigurationPropertySource(properties))
            .bindOrCreate("jpa", QuorumkeepProperties.Jpa.class);
    Function<String, Envelope> envelopes =
        only(all, QuorumkeepClient.class).findFirst().orElseGet(NODE::client)::envelope;
    Build build = only(all, Build.class).findFirst().orElse(Build.CURRENT);
    Object unit =
        BeanUtils.instantiateClass(
            build.type("PersistenceUnit").getDeclaredConstructors()[0], settings, envelopes);

    var bootstrap = new BootstrapServiceRegistryBuilder();
    only(all, Class.class).forEach(entity -> bootstrap.applyClassLoader(entity.getClassLoader()));
    Configuration hibernate = new Configuration(bootstrap.build());
    only(all, Class.class)
        .filter(type -> ((Class<?>) type).isAnnotationPresent(Entity.class))
        .forEach(hibernate::addAnnotatedClass);
    hibernate
        .getProperties()
        .putAll(
            Map.of(
                PersistenceUnit.SETTING,
                unit,
                "jakarta.persistence.nonJtaDataSource",
                only(all, DataSource.class).findFirst().orElse(data),
                "hibernate.hbm2ddl.auto",
                "update"));
    if (build == Build.RELEASED) {
      hibernate.setProperty(
          QuerySettings.SEMANTIC_QUERY_TRANSLATOR, build.type("QueryCheckFactory").getName());
    }
    only(all, Map.class).forEach(map -> hibernate.getProperties().putAll((Map<?, ?>) map));
    Database instance = new Database(hibernate.buildSessionFactory(), new EncryptedColumns());
    closing.push(instance::close);
    only(List.of(unit), PersistenceUnit.class).forEach(instance.columns().units()::add);
    Method start = Objects.requireNonNull(ReflectionUtils.findMethod(unit.getClass(), "start"));
    ReflectionUtils.makeAccessible(start);
    ReflectionUtils.invokeMethod(start, unit);
    return instance;
  }

  private static <T> Stream<T> only(List<Object> parts, Class<T> type) {
    return parts.stream().filter(type::isInstance).map(type::cast);
  }

  /** An entity of a class that {@link Build#compile} made. */
  static Object entity(@Nullable Class<?> type, Map<String, ?> fields) {
    Object entity = BeanUtils.instantiateClass(Objects.requireNonNull(type));
    new DirectFieldAccessor(entity).setPropertyValues(fields);
    return entity;
  }

  /** Leaves a replacement of all column keys in its second phase, with no row rewritten. */
  void beginReplacement(Database instance) {
    rotate();
    PersistenceUnit unit = instance.columns().units().get(0);
    Tally tally = new Tally();
    new KeyReplacement(
            unit,
            unit.columns(),
            new Coverage(unit, unit.columns(), Coverage.Scope.DEFAULT, tally),
            tally)
        .begin();
    assertThat(instance.column("select envelope from quorumkeep_column_key"))
        .contains(" previous ");
  }

  @Override
  public void close() {
    closing.forEach(Runnable::run);
  }
}
