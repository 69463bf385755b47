// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.spring.QuorumkeepProperties;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hibernate.cfg.Configuration;

/** Hibernate as the starter sets it up, without the seconds that Spring takes to start. */
record Database(EntityManagerFactory factory, EncryptedColumns columns) implements AutoCloseable {
  static final QuorumkeepProperties.Jpa PLAIN = new QuorumkeepProperties.Jpa("pay/card", "");

  static Database open(
      String name,
      QuorumkeepProperties.Jpa settings,
      Function<String, Envelope> envelopes,
      Class<?>... entities) {
    PersistenceUnit unit = new PersistenceUnit(settings, envelopes);
    Configuration hibernate = new Configuration();
    hibernate
        .getProperties()
        .putAll(
            Map.of(
                PersistenceUnit.SETTING,
                unit,
                "hibernate.connection.url",
                "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1",
                "hibernate.hbm2ddl.auto",
                "update"));
    List.of(entities).forEach(hibernate::addAnnotatedClass);
    EncryptedColumns columns = new EncryptedColumns();
    columns.units().add(unit);
    return new Database(hibernate.buildSessionFactory(), columns);
  }

  Database started() {
    columns.units().get(0).start();
    return this;
  }

  <T> T get(Function<EntityManager, T> work) {
    try (EntityManager entities = factory.createEntityManager()) {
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

  void run(Consumer<EntityManager> work) {
    get(entities -> {
      work.accept(entities);
      return true;
    });
  }

  void save(Object... all) {
    run(entities -> List.of(all).forEach(entities::persist));
  }

  /** Runs HQL, and returns its rows or how many it changed. */
  String hql(String text) {
    return hql(text, "");
  }

  String hql(String text, Object value) {
    return get(entities -> {
      var query = entities.createQuery(text);
      if (text.contains(":value")) {
        query.setParameter("value", value);
      }
      return String.valueOf(
          text.startsWith("select") ? query.getResultList() : query.executeUpdate());
    });
  }

  void sql(String text) {
    run(entities -> entities.createNativeQuery(text).executeUpdate());
  }

  String column(String select) {
    return get(entities -> String.valueOf(entities.createNativeQuery(select).getResultList()));
  }

  @Override
  public void close() {
    factory.close();
  }
}
