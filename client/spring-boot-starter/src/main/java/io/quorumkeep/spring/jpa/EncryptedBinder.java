// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.Locale;
import org.hibernate.binder.AttributeBinder;
import org.hibernate.boot.spi.MetadataBuildingContext;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.jspecify.annotations.Nullable;

/** Gives an {@link Encrypted} attribute its JDBC type. Only Hibernate calls this. */
public final class EncryptedBinder implements AttributeBinder<Encrypted> {
  private static final long DEFAULT_LENGTH = 1024;

  /** For Hibernate. */
  public EncryptedBinder() {}

  @Override
  public void bind(
      Encrypted annotation,
      MetadataBuildingContext context,
      @Nullable PersistentClass entity,
      Property property) {
    // The elements of a collection come without their entity.
    String owner =
        entity == null ? property.getValue().getTable().getName() : entity.getEntityName();
    String attribute = owner + "." + property.getName();
    if (!(property.getValue() instanceof BasicValue value)
        || !(value.getColumn() instanceof Column column)
        || property.isLob()) {
      throw MappingCheck.refusal(
          attribute,
          "is not stored in one plain column",
          "Put @Encrypted on a basic attribute of an entity or embeddable,"
              + " without @Lob or @Formula");
    }
    String name = (value.getTable().getName() + "." + column.getName()).toLowerCase(Locale.ROOT);
    boolean isBinary =
        "[B".equals(property.getReturnedClassName())
            || "byte[]".equals(property.getReturnedClassName());
    if (column.getLength() == null
        && !isBinary
        && !String.class.getName().equals(property.getReturnedClassName())) {
      // Hibernate would size the column for the plaintext, such as 11 characters for an int.
      column.setLength(DEFAULT_LENGTH);
    }
    PersistenceUnit unit = PersistenceUnit.of(context.getBootstrapContext());
    EncryptedJdbcType type =
        new EncryptedJdbcType(unit.newCipher(attribute, name, annotation, isBinary), unit);
    value.setExplicitJdbcTypeAccess(types -> type);
  }
}
