// SPDX-License-Identifier: Apache-2.0
package org.example.cards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.spring.jpa.EncryptedColumns;
import io.quorumkeep.test.QuorumkeepTest;
import io.quorumkeep.test.TestNode;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;

@SpringBootTest
@QuorumkeepTest(keys = "pay/cards")
class CardsTest {
  private static final String NUMBER = "4111111111111111";

  @Autowired CardRepository cards;
  @Autowired EncryptedColumns columns;
  @Autowired JdbcClient database;

  @BeforeEach
  void deleteCards() {
    database.sql("delete from card").update();
  }

  @Test
  void givenACard_whenSaved_thenTheColumnHasOnlyCiphertext() {
    long id = cards.save(new Card(NUMBER, null)).id();

    assertThat(column()).doesNotContain(NUMBER);
    assertThat(cards.findById(id)).map(Card::number).contains(NUMBER);
  }

  @Test
  void givenTenThousandCards_whenSavedAndRead_thenTheClusterGetsAFewCalls(TestNode node) {
    int before = node.auditRecords().size();

    cards.saveAll(IntStream.range(0, 10_000).mapToObj(i -> new Card(NUMBER, null)).toList());

    assertThat(cards.findAll()).hasSize(10_000).allMatch(card -> card.number().equals(NUMBER));
    assertThat(node.auditRecords()).hasSizeBetween(1, before + 3);
  }

  @Test
  void givenALeakedVersion_whenRowsAreReEncryptedAndItIsRevoked_thenOnlyOldCopiesAreLost(
      TestNode node) {
    long id = cards.save(new Card(NUMBER, null)).id();
    String stolen = column();

    node.rotateKey("pay/cards");
    assertThat(columns.reEncrypt(Card.class).rewritten()).isEqualTo(1);
    assertThat(columns.reEncrypt(Card.class).rewritten()).isZero();
    node.revokeKey("pay/cards/1");

    assertThat(cards.findById(id)).map(Card::number).contains(NUMBER);
    database.sql("update card set number = ?").param(stolen).update();
    // The service drops its cached data key within a second.
    await()
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> cards.findById(id))
                    .hasStackTraceContaining(QuorumkeepException.class.getName()));
  }

  private String column() {
    return database.sql("select number from card").query(String.class).single();
  }
}
