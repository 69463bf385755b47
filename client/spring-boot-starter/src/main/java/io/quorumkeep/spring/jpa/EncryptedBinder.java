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
    AttributeCipher cipher =
        PersistenceUnit.of(context.getBootstrapContext())
            .newCipher(attribute, name, annotation, isBinary);
    EncryptedJdbcType type = new EncryptedJdbcType(cipher);
    value.setExplicitJdbcTypeAccess(types -> type);
  }
}
