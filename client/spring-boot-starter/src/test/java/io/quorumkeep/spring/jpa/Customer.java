// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.Map;

@Entity(name = "Customer")
class Customer {
  static final String FIND = "select id from Customer where email = :value";
  static final String COLUMNS = "=customer.email,customer.note";
  static final String TABLE =
      "create table customer (id bigint primary key, name text, email text unique, note text);";
  static final String KEY_TABLE =
      "create table quorumkeep_column_key"
          + " (binding varchar(255) primary key, envelope varchar(1024) not null);";
  static final Map<String, String> NO_DDL = Map.of("hibernate.hbm2ddl.auto", "none");

  /** The same for {@link Build#compile}. */
  static final String SOURCE =
      """
      @Entity(name = "Customer") public static class Customer {
        @Id long id;
        String name = "ann";
        @Encrypted(searchable = true) @Column(unique = true, length = 1024) String email;
        @Encrypted @Column(length = 1024) String note = "n";
      }
      """;

  @Id long id;
  String name = "ann";

  @Encrypted(searchable = true)
  @Column(unique = true, length = 1024)
  String email = "";

  @Encrypted
  @Column(length = 1024)
  String note = "n";

  Customer() {}

  Customer(long id, String email) {
    this.id = id;
    this.email = email;
  }
}
