// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Arrays;
import org.hibernate.type.descriptor.ValueBinder;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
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

  EncryptedJdbcType(AttributeCipher cipher) {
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

  /** Returns a new array. */
  <T> byte[] encode(JavaType<T> type, T value) {
    return value instanceof byte[] bytes
        ? bytes.clone()
        : EncryptedStringConverter.utf8(type.toString(value));
  }

  /** Binds the value as it is written now, or in the other form that a migration allows. */
  <T> void bind(
      PreparedStatement statement,
      int index,
      JavaType<T> type,
      @Nullable T value,
      boolean otherForm)
      throws SQLException {
    if (value == null) {
      statement.setNull(index, getJdbcTypeCode());
      return;
    }
    byte[] plaintext = encode(type, value);
    try {
      cipher.bind(
          statement, index, cipher.toStored(plaintext, otherForm, statement.getConnection()));
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  @Override
  public <T> ValueBinder<T> getBinder(JavaType<T> type) {
    return new ValueBinder<>() {
      @Override
      public void bind(
          PreparedStatement statement, @Nullable T value, int index, WrapperOptions options)
          throws SQLException {
        EncryptedJdbcType.this.bind(statement, index, type, value, /* otherForm= */ false);
      }

      @Override
      public void bind(CallableStatement statement, T value, String name, WrapperOptions options) {
        throw unsupported();
      }

      /** Hibernate would put the plaintext into an array or a JSON document. */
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
      public @Nullable T extract(ResultSet row, int index, WrapperOptions options)
          throws SQLException {
        byte[] stored = cipher.read(row, index);
        if (stored == null) {
          return null;
        }
        byte[] plaintext = cipher.fromStored(stored, row.getStatement().getConnection());
        if (cipher.isBinary()) {
          return type.wrap(plaintext, options);
        }
        try {
          return type.fromString(new String(plaintext, UTF_8));
        } finally {
          Arrays.fill(plaintext, (byte) 0);
        }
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
