// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.hibernate.SharedSessionContract;
import org.hibernate.event.spi.AbstractPreDatabaseOperationEvent;
import org.hibernate.event.spi.PreInsertEvent;
import org.hibernate.event.spi.PreInsertEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.hibernate.event.spi.PreUpsertEvent;
import org.hibernate.event.spi.PreUpsertEventListener;
import org.hibernate.type.descriptor.java.JavaType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps unique constraints in force while a searchable column has both forms. Before a value is
 * written, rows that have it in the other form are converted, so the database sees the duplicate.
 */
record MigrationListener(PersistenceUnit unit, List<EncryptedColumn> columns)
    implements PreInsertEventListener, PreUpdateEventListener, PreUpsertEventListener {
  @Override
  public boolean onPreInsert(PreInsertEvent event) {
    convertEqualRows(event);
    return false;
  }

  @Override
  public boolean onPreUpdate(PreUpdateEvent event) {
    convertEqualRows(event);
    return false;
  }

  @Override
  public boolean onPreUpsert(PreUpsertEvent event) {
    convertEqualRows(event);
    return false;
  }

  private void convertEqualRows(AbstractPreDatabaseOperationEvent event) {
    for (EncryptedColumn column : columns) {
      if (!unit.factory()
          .getMappingMetamodel()
          .getEntityDescriptor(column.entity())
          .isSubclassEntityName(event.getPersister().getEntityName())) {
        continue;
      }
      Object value =
          column
              .mapping()
              .convertToRelationalValue(
                  event.getPersister().getPropertyValue(event.getEntity(), column.path()));
      // Its return type differs between Hibernate 6 and 7. In 6, a stateless session gives none.
      Object session =
          ReflectionUtils.invokeMethod(ClassUtils.getMethod(event.getClass(), "getSession"), event);
      if (value != null && session instanceof SharedSessionContract own) {
        own.doReturningWork(connection -> convert(connection, column, value));
      } else if (value != null) {
        unit.withConnection(connection -> convert(connection, column, value));
      }
    }
  }

  @SuppressWarnings("unchecked") // the value is of the mapping's type
  private static int convert(Connection connection, EncryptedColumn column, Object value)
      throws SQLException {
    EncryptedJdbcType type = (EncryptedJdbcType) column.mapping().getJdbcType();
    JavaType<Object> javaType =
        (JavaType<Object>) Objects.requireNonNull(column.mapping().getJdbcJavaType());
    String sql =
        "update "
            + column.table()
            + " set "
            + column.column()
            + " = ? where "
            + column.column()
            + " = ?";
    try (PreparedStatement update = connection.prepareStatement(sql)) {
      type.bind(update, 1, javaType, value, /* otherForm= */ false);
      type.bind(update, 2, javaType, value, /* otherForm= */ true);
      return update.executeUpdate();
    }
  }
}
