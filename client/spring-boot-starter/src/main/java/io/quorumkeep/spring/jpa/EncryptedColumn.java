// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.List;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.type.descriptor.converter.spi.JpaAttributeConverter;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted column. Its names are as SQL needs them.
 *
 * @param entity the name of the entity that declares it
 * @param path of the attribute in that entity
 * @param keys the primary key, or else the columns that refer to the owner of a collection
 */
record EncryptedColumn(
    String entity,
    String path,
    String table,
    String column,
    List<String> keys,
    boolean isLob,
    JdbcMapping mapping,
    StoredValues values) {

  /** Null if Hibernate's type is not an encrypted one. */
  static @Nullable StoredValues valuesOf(JdbcMapping mapping) {
    if (mapping.getJdbcType() instanceof EncryptedJdbcType type) {
      return type.cipher();
    }
    return mapping.getValueConverter() instanceof JpaAttributeConverter<?, ?> jpa
            && EncryptingConverter.class.isAssignableFrom(
                jpa.getConverterJavaType().getJavaTypeClass())
        ? new ConvertedValues((EncryptingConverter<?>) jpa.getConverterBean().getBeanInstance())
        : null;
  }

  String attribute() {
    return entity + "." + path;
  }
}
