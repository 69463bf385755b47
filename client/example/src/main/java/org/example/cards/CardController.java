// SPDX-License-Identifier: Apache-2.0
package org.example.cards;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.spring.jpa.EncryptedColumns;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Has no authentication, so the service listens only on loopback. */
@RestController
class CardController {
  private final CardRepository cards;
  private final EncryptedColumns columns;

  CardController(CardRepository cards, EncryptedColumns columns) {
    this.cards = cards;
    this.columns = columns;
  }

  @PostMapping("/cards")
  String add(@RequestParam String number, @RequestParam Optional<String> email) {
    return "/cards/" + cards.save(new Card(number, email.orElse(null))).id() + "\n";
  }

  @GetMapping(path = "/cards/{id}", produces = "text/plain")
  ResponseEntity<String> get(@PathVariable long id) {
    return ResponseEntity.of(cards.findById(id).map(card -> card.number() + "\n"));
  }

  @GetMapping(path = "/cards", produces = "text/plain")
  ResponseEntity<String> find(@RequestParam String email) {
    return ResponseEntity.of(cards.findByEmail(email).map(card -> "/cards/" + card.id() + "\n"));
  }

  @PostMapping("/re-encryption")
  String reEncrypt() {
    return "values re-encrypted: " + columns.reEncrypt(Card.class).rewritten() + "\n";
  }

  /** Spring finds this handler also if Hibernate has wrapped the exception. */
  @ExceptionHandler
  @ResponseStatus(HttpStatus.SERVICE_UNAVAILABLE)
  String withoutKey(QuorumkeepException failure) {
    return "the key cannot be used: " + failure.reason() + "\n";
  }
}
