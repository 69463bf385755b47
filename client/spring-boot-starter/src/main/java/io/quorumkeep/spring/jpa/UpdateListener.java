// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.event.spi.PostUpdateEvent;
import org.hibernate.event.spi.PostUpdateEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Has {@link EqualRows} converted only if an update changes a column of a unique index. Hibernate
 * binds unchanged values too, and with {@code @DynamicUpdate} it may bind only the other column.
 */
record UpdateListener(PersistenceUnit unit)
    implements PreUpdateEventListener, PostUpdateEventListener {
  @Override
  public boolean onPreUpdate(PreUpdateEvent event) {
    List<EncryptedColumn> columns = columnsOf(event.getPersister());
    SharedSessionContractImplementor session =
        columns.isEmpty() || event.getOldState() == null ? null : sessionOf(event);
    if (session != null) {
      try {
        KeyView view = unit.viewOf(session);
        view.beginWrite();
        for (EncryptedColumn column : columns) {
          if (column.values() instanceof AttributeCipher cipher
              && view.equalRows().isNeeded(cipher)) {
            convertIfChanged(column, cipher, event, session, view);
          }
        }
      } catch (SQLException e) {
        throw Sql.failure(e);
      }
    }
    return false;
  }

  private void convertIfChanged(
      EncryptedColumn column,
      AttributeCipher cipher,
      PreUpdateEvent event,
      SharedSessionContractImplementor session,
      KeyView view)
      throws SQLException {
    Set<String> indexed = unit.uniqueIndexes().columnsWith(column, view.connection());
    EntityPersister entity = event.getPersister();
    Set<String> changed = new HashSet<>();
    int[] dirty =
        entity.findDirty(event.getState(), event.getOldState(), event.getEntity(), session);
    for (int index : dirty == null ? new int[0] : dirty) {
      entity
          .getAttributeMapping(index)
          .forEachSelectable(
              (position, each) -> changed.add(Sql.bare(each.getSelectionExpression())));
    }
    Object value = indexed.isEmpty() ? null : valueOf(column, event);
    if (value != null && Collections.disjoint(indexed, changed)) {
      view.equalRows().keep(cipher, value);
    } else if (value != null) {
      view.equalRows().convert(cipher, value, cipher.toStored(value, view));
    }
    view.equalRows().skipNext(cipher);
  }

  private static @Nullable Object valueOf(EncryptedColumn column, PreUpdateEvent event) {
    String path = column.path();
    for (int dot = path.indexOf('.'); dot > 0; dot = path.indexOf('.', dot + 1)) {
      if (event.getPersister().getPropertyValue(event.getEntity(), path.substring(0, dot))
          == null) {
        return null;
      }
    }
    return column
        .mapping()
        .convertToRelationalValue(event.getPersister().getPropertyValue(event.getEntity(), path));
  }

  @Override
  public void onPostUpdate(PostUpdateEvent event) {
    SharedSessionContractImplementor session =
        columnsOf(event.getPersister()).isEmpty() ? null : sessionOf(event);
    KeyView view = session == null ? null : unit.openViewOf(session);
    if (view != null) {
      view.equalRows().skipNone();
    }
  }

  @Override
  public boolean requiresPostCommitHandling(EntityPersister persister) {
    return false;
  }

  private List<EncryptedColumn> columnsOf(EntityPersister entity) {
    return unit.columns().stream()
        .filter(column ->
            column.use() == EncryptedColumn.Use.ATTRIBUTE
                && column.values() instanceof AttributeCipher cipher
                && cipher.allowsLookups()
                && unit.factory()
                    .getMappingMetamodel()
                    .getEntityDescriptor(column.entity())
                    .isSubclassEntityName(entity.getEntityName()))
        .toList();
  }

  /** The return type differs between Hibernate 6 and 7. In 6, a stateless session gives none. */
  private static @Nullable SharedSessionContractImplementor sessionOf(Object event) {
    return (SharedSessionContractImplementor)
        ReflectionUtils.invokeMethod(ClassUtils.getMethod(event.getClass(), "getSession"), event);
  }
}
