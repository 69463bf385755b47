// SPDX-License-Identifier: Apache-2.0
package org.example.cards;

import java.util.Optional;
import org.springframework.data.repository.CrudRepository;

interface CardRepository extends CrudRepository<Card, Long> {
  Optional<Card> findByEmail(String email);
}
