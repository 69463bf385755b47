// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** Lets Hibernate create and validate the table that {@link KeyTable} uses. */
@Entity(name = "QuorumkeepColumnKey")
@Table(name = "quorumkeep_column_key")
class ColumnKeyRow {
  @Id
  @Column(name = "binding")
  String binding = "";

  @Column(name = "envelope", nullable = false, length = KeyTable.MAX_LENGTH)
  String envelope = "";
}
