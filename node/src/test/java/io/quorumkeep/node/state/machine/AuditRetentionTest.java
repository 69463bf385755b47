// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.store.AuditRows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AuditRetentionTest {
  private static final KeyName KEY = new KeyName("pay", "card");
  private static final int USES_IN_AN_ENTRY = 700;

  /** Uses are counted again from the last 20 records, and some more. */
  private static final long NEEDED = 60;

  private final StateMachineFixture replica = new StateMachineFixture();
  private final Requests requests = new Requests();
  private final AtomicLong readUpTo = new AtomicLong(Long.MAX_VALUE);

  @BeforeEach
  void createKey() {
    replica.one(requests.bootstrap());
    replica.one(requests.create(KEY));
  }

  @Test
  void givenPublishedRecords_whenThereAreTooMany_thenTheOldestGoAndUsesStayCounted() {
    replica.retain(new AuditRetention(Duration.ofDays(1), 3_000, readUpTo::get));
    use(10);

    assertThat(AuditRows.firstSequence(replica.store)).isEqualTo(1);

    publish();
    use(2);

    long head = replica.machine().facts().auditHead().sequence();
    long first = AuditRows.firstSequence(replica.store);
    assertThat(first).isBetween(head - 3_000 - 3 * USES_IN_AN_ENTRY, head - 3_000 + 1);
    assertThat(held()).isEqualTo(head - first + 1);
    Usage usage = replica.machine().usage(KEY, 1);
    assertThat(usage.count()).isEqualTo(12 * USES_IN_AN_ENTRY);
    replica.reopen();
    assertThat(replica.machine().usage(KEY, 1)).isEqualTo(usage);
  }

  @Test
  void givenPublishedRecords_whenTheyAreTooOld_thenOnlyWhatIsNeededStays() {
    replica.retain(new AuditRetention(Duration.ofHours(1), Long.MAX_VALUE, readUpTo::get));
    use(10);
    publish();
    use(2);
    assertThat(AuditRows.firstSequence(replica.store)).isEqualTo(1);

    replica.setClock(StateMachineFixture.START.plus(Duration.ofHours(2)));
    use(2);

    long head = replica.machine().facts().auditHead().sequence();
    assertThat(AuditRows.firstSequence(replica.store))
        .isGreaterThan(USES_IN_AN_ENTRY)
        .isLessThanOrEqualTo(head - NEEDED);
  }

  @Test
  void givenPublisherThatCatchesUp_whenThereAreTooMany_thenWhatItStillReadsStays() {
    replica.retain(new AuditRetention(Duration.ofDays(1), 1_000, readUpTo::get));
    use(10);
    publish();
    readUpTo.set(1_500);
    use(2);

    assertThat(AuditRows.firstSequence(replica.store)).isBetween(2L, 1_501L);
  }

  @Test
  void givenUsesWithoutAStoredCount_whenAllIsPublished_thenTheirRecordsStayForTheNextStart() {
    replica.retain(new AuditRetention(Duration.ofDays(1), 1, readUpTo::get));
    for (int i = 0; i < 100; i++) {
      replica.apply(requests.use(Requests.ADMIN, KEY, 0));
      publish();
    }

    replica.reopen();

    assertThat(held()).isBetween(NEEDED, NEEDED + 5);
    assertThat(replica.machine().usage(KEY, 1).count()).isEqualTo(100);
  }

  private void use(int entries) {
    for (int i = 0; i < entries; i++) {
      List<Command> uses = new ArrayList<>();
      for (int j = 0; j < USES_IN_AN_ENTRY; j++) {
        uses.add(requests.use(Requests.ADMIN, KEY, 0));
      }
      replica.apply(uses);
    }
  }

  private void publish() {
    replica.apply(requests.advance(replica.machine().facts().auditHead().sequence()));
  }

  /** How many records there are; the chain over them is whole. */
  private long held() {
    List<Long> records = new ArrayList<>();
    AuditRows.read(
        replica.store,
        new JcaSha256(),
        AuditRows.firstSequence(replica.store),
        (record, before, after) -> records.add(record.sequence()));
    return records.size();
  }
}
