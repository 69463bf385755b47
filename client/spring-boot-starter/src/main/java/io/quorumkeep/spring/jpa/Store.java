// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.logging.LogFactory;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.ConnectionProvider;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.jdbc.connections.spi.MultiTenantConnectionProvider;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * The database or schema of one tenant or data source, for work outside of the application's
 * transactions.
 *
 * @param name for reports
 */
record Store(
    PersistenceUnit unit,
    String name,
    @Nullable Object tenant,
    Sql.Work<Connection> open,
    Action<Connection> release) {
  interface Action<T> {
    void run(T subject) throws SQLException;
  }

  static Store byDefault(PersistenceUnit unit) {
    JdbcConnectionAccess pool = unit.factory().getJdbcServices().getBootstrapJdbcConnectionAccess();
    return new Store(
        unit, "the default database", null, pool::obtainConnection, pool::releaseConnection);
  }

  static Store of(PersistenceUnit unit, String name, DataSource source) {
    return new Store(unit, name, null, source::getConnection, Connection::close);
  }

  /** Empty if tenants have no connections of their own. */
  static List<Store> ofTenants(PersistenceUnit unit, List<?> tenants) {
    MultiTenantConnectionProvider<Object> pool = tenantConnections(unit);
    return pool == null
        ? List.of()
        : tenants.stream()
            .map(tenant ->
                new Store(
                    unit,
                    "the tenant " + tenant,
                    tenant,
                    () -> pool.getConnection(tenant),
                    used -> pool.releaseConnection(tenant, used)))
            .toList();
  }

  static List<Store> ofCurrentTenant(PersistenceUnit unit) {
    CurrentTenantIdentifierResolver<?> resolver =
        unit.factory().getCurrentTenantIdentifierResolver();
    try {
      return resolver == null
          ? List.of()
          : ofTenants(unit, Stream.ofNullable(resolver.resolveCurrentTenantIdentifier()).toList());
    } catch (RuntimeException e) {
      LogFactory.getLog(Store.class).debug("this thread has no tenant", e);
      return List.of();
    }
  }

  @SuppressWarnings("unchecked") // It takes the identifiers that the application gives.
  static @Nullable MultiTenantConnectionProvider<Object> tenantConnections(PersistenceUnit unit) {
    return unit.factory().getServiceRegistry().getService(MultiTenantConnectionProvider.class);
  }

  static boolean isRouted(PersistenceUnit unit) {
    ConnectionProvider pool =
        unit.factory().getServiceRegistry().getService(ConnectionProvider.class);
    if (pool == null || !pool.isUnwrappableAs(DataSource.class)) {
      return false;
    }
    try {
      return pool.unwrap(DataSource.class).isWrapperFor(AbstractRoutingDataSource.class);
    } catch (SQLException e) {
      LogFactory.getLog(Store.class).debug("a data source that cannot be inspected may route", e);
      return true;
    }
  }

  /** Runs with a connection of its own, in auto-commit mode. */
  void run(Action<KeyView> work) {
    try {
      Connection connection = open.run();
      try {
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(true);
        try {
          work.run(new KeyView(unit, tenant, () -> connection));
        } finally {
          connection.setAutoCommit(autoCommit);
        }
      } finally {
        release.run(connection);
      }
    } catch (SQLException e) {
      throw Sql.failure(e);
    }
  }
}
