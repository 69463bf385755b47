// SPDX-License-Identifier: Apache-2.0
package org.example.cards;

import io.quorumkeep.spring.jpa.Encrypted;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import org.jspecify.annotations.Nullable;

@Entity
public class Card {
  @Id @GeneratedValue private long id;

  @Encrypted
  @Column(nullable = false, length = 1024)
  private String number = "";

  @Encrypted(searchable = true)
  @Column(unique = true, length = 1024)
  private @Nullable String email;

  protected Card() {}

  Card(String number, @Nullable String email) {
    this.number = number;
    this.email = email;
  }

  long id() {
    return id;
  }

  String number() {
    return number;
  }
}
