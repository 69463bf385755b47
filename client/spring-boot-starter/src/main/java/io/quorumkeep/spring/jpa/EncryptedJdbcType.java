// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import org.hibernate.dialect.Dialect;
import org.hibernate.type.descriptor.ValueBinder;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.converter.spi.BasicValueConverter;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.JdbcLiteralFormatter;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts where a value enters a statement, and decrypts where it leaves a result set. Hibernate's
 * snapshots and dirty checks therefore need no key.
 */
final class EncryptedJdbcType implements JdbcType {
  private final AttributeCipher cipher;

  private final PersistenceUnit unit;

  EncryptedJdbcType(AttributeCipher cipher, PersistenceUnit unit) {
    this.unit = unit;
    this.cipher = cipher;
  }

  AttributeCipher cipher() {
    return cipher;
  }

  @Override
  public int getJdbcTypeCode() {
    return cipher.isBinary() ? Types.VARBINARY : Types.VARCHAR;
  }

  /** Without a formatter, Hibernate binds a literal like a parameter. */
  @Override
  public <T> @Nullable JdbcLiteralFormatter<T> getJdbcLiteralFormatter(JavaType<T> type) {
    return null;
  }

  /** Without a condition from here, Hibernate would allow only the plaintexts of an enum. */
  @Override
  public @Nullable String getCheckCondition(
      String column,
      JavaType<?> type,
      @Nullable BasicValueConverter<?, ?> converter,
      Dialect dialect) {
    return converter != null
            && (type.getJavaTypeClass().isEnum() || Boolean.class.equals(type.getJavaType()))
        ? "1 = 1"
        : null;
  }

  /** Binds a value that is about to be stored. */
  static void write(
      AttributeCipher cipher, PreparedStatement statement, int index, Object value, KeyView view)
      throws SQLException {
    view.beginWrite();
    byte[] stored = cipher.toStored(value, view);
    view.equalRows().convert(cipher, value, stored);
    statement.setObject(index, cipher.toJdbc(stored));
  }

  @Override
  public <T> ValueBinder<T> getBinder(JavaType<T> type) {
    // Hibernate copies some attributes, as for an @IdClass, and MappingCheck sees only one copy.
    if (!cipher.hasCodec()) {
      cipher.setCodec(
          new ValueCodec(
              cipher.attribute(), type, ValueCodec.DEFAULT_SCALE, /* isDeclaredUtc= */ false));
    }
    return new ValueBinder<>() {
      @Override
      public void bind(
          PreparedStatement statement, @Nullable T value, int index, WrapperOptions options)
          throws SQLException {
        if (value == null) {
          statement.setNull(index, getJdbcTypeCode());
        } else {
          write(cipher, statement, index, value, unit.viewOf(options.getSession()));
        }
      }

      @Override
      public void bind(CallableStatement statement, T value, String name, WrapperOptions options) {
        throw unsupported();
      }

      // Hibernate would put the plaintext into an array or a JSON document.
      @Override
      public Object getBindValue(T value, WrapperOptions options) {
        throw unsupported();
      }
    };
  }

  @Override
  public <T> ValueExtractor<T> getExtractor(JavaType<T> type) {
    return new ValueExtractor<>() {
      @Override
      @SuppressWarnings("unchecked") // the codec is that of the type
      public @Nullable T extract(ResultSet row, int index, WrapperOptions options)
          throws SQLException {
        byte[] stored = cipher.read(row, index);
        if (stored == null) {
          return null;
        }
        return (T)
            cipher.fromStored(
                stored,
                () ->
                    new KeyView(
                        unit,
                        options.getSession().getTenantIdentifierValue(),
                        options.getSession().getJdbcCoordinator().getLogicalConnection()
                            ::getPhysicalConnection));
      }

      @Override
      public T extract(CallableStatement statement, int index, WrapperOptions options) {
        throw unsupported();
      }

      @Override
      public T extract(CallableStatement statement, String name, WrapperOptions options) {
        throw unsupported();
      }
    };
  }

  private RuntimeException unsupported() {
    return MappingCheck.refusal(
        cipher.attribute(),
        "is used in an array, a struct or a stored procedure",
        "Use it as a plain column");
  }
}
