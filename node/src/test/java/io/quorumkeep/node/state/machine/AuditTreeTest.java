// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.audit.MerkleProofs;
import io.quorumkeep.common.Feature;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.checkpoint.AuditTree;
import io.quorumkeep.node.domain.checkpoint.KeptCheckpoint;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.state.store.MerkleProofReader;
import io.quorumkeep.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tree that apply builds, and its proofs, against the definition in RFC 6962. */
class AuditTreeTest {
  private final StateMachineFixture node = new StateMachineFixture();
  private final long seed = Seeds.first();
  private final Random random = new Random(seed);
  private final List<byte[]> heads = new ArrayList<>();
  private long requests;

  @Test
  void givenEntriesOfAnySizeAndRestarts_whenTheTreeGrows_thenRootAndProofsAreThoseOfTheRfc() {
    begin(Feature.CHECKPOINTS.level());
    while (size() < 4_500) {
      refusedUses(1 + random.nextInt(size() < 40 ? 3 : 700));
      if (random.nextBoolean()) {
        node.reopen();
      }
      assertThat(tree().root(new JcaSha256()).bytes())
          .as("seed %d", seed)
          .isEqualTo(root(0, size()));
    }
    MerkleProofReader reader = new MerkleProofReader(node.store, new JcaSha256(), tree());
    List<Integer> sizes =
        new ArrayList<>(List.of(1, 2, 3, 7, 8, 1023, 1024, 1025, 2048, 3072, 4096, size()));
    random.ints(4, 1, size()).forEach(sizes::add);
    Map<Integer, byte[]> roots = new TreeMap<>();
    sizes.forEach(size -> roots.put(size, root(0, size)));

    for (int size : sizes) {
      for (int old : sizes.stream().filter(each -> each <= size).toList()) {
        byte[] root = Objects.requireNonNull(roots.get(size));
        byte[] oldRoot = Objects.requireNonNull(roots.get(old));
        assertThat(
                MerkleProofs.includes(
                    size, root, old - 1, heads.get(old - 1), reader.path(old - 1, size)))
            .as("seed %d: leaf %d of %d", seed, old - 1, size)
            .isTrue();
        assertThat(
                MerkleProofs.isExtension(old, oldRoot, size, root, reader.consistency(old, size)))
            .as("seed %d: from %d to %d", seed, old, size)
            .isTrue();
      }
    }
  }

  @Test
  void givenOldRecordsAreDeleted_whenTheRestIsProved_thenItLeadsToTheSameRoot() {
    begin(Feature.CHECKPOINTS.level());
    node.retain(new AuditRetention(Duration.ofDays(1), 1_500, () -> Long.MAX_VALUE));
    while (size() < 5_000) {
      refusedUses(250);
      node.one(command(new CommandBody.AdvanceCursor(Long.MAX_VALUE)));
    }

    MerkleProofReader reader = new MerkleProofReader(node.store, new JcaSha256(), tree());

    assertThat(reader.reaches(2_000)).isFalse();
    assertThat(reader.reaches(size())).isFalse();
    assertThat(reader.reaches(4_100)).isTrue();
    assertThat(
            MerkleProofs.includes(
                size(), root(0, size()), 4_100, heads.get(4_100), reader.path(4_100, size())))
        .isTrue();
  }

  /** An older build that applies the same log must come to the same rows. */
  @Test
  void givenLowerFeatureLevel_whenRecordsAreWritten_thenThereIsNoTreeAndNoCheckpoint() {
    begin(Feature.CHECKPOINTS.level() - 1);
    node.one(command(new CommandBody.Use(new KeyName("pay", "card"), 0)));

    CommandOutcome signed = node.one(command(new CommandBody.SignCheckpoint(null, null)));
    node.one(command(new CommandBody.KeepCheckpoint(new KeptCheckpoint(1, Instant.EPOCH, "a"))));

    assertThat(signed.rejection())
        .extracting(Rejection::reason)
        .isEqualTo(RejectionReason.FEATURE_NOT_ENABLED);
    assertThat(node.state().tree()).isNull();
    assertThat(node.state().checkpoint()).isEqualTo(KeptCheckpoint.NONE);
  }

  @Test
  void givenCheckpoint_whenRecordsComeAndTimePasses_thenTheNextIsDueAfterAThousandOrAMinute() {
    Instant at = StateMachineFixture.START;
    KeptCheckpoint last = new KeptCheckpoint(10, at, "");

    assertThat(last.isOutdated(1_009, at.plusSeconds(59))).isFalse();
    assertThat(last.isOutdated(1_010, at)).isTrue();
    assertThat(last.isOutdated(11, at.plusSeconds(60))).isTrue();
    assertThat(last.isOutdated(10, at.plusSeconds(86_400))).isFalse();
  }

  private void begin(int level) {
    node.one(
        command(
            new CommandBody.Bootstrap(SingleNode.CLUSTER_ID, SingleNode.ADMIN, "0".repeat(64), 1)));
    node.one(command(new CommandBody.SupportFeatureLevel("n1", level, List.of("n1"))));
  }

  private void refusedUses(int count) {
    long from = node.state().cluster().auditHead().sequence() + 1;
    node.apply(
        Stream.generate(() -> command(new CommandBody.Use(new KeyName("pay", "none"), 0)))
            .limit(count)
            .toList());
    AuditRows.read(
        node.store, new JcaSha256(), from, (record, before, after) -> heads.add(after.digest()));
  }

  private Command command(CommandBody body) {
    return new Command(new Origin(SingleNode.ADMIN, ""), new RequestId(1, ++requests), 0, body);
  }

  private AuditTree tree() {
    return Objects.requireNonNull(node.state().tree());
  }

  private int size() {
    return heads.size();
  }

  private byte[] root(int from, int to) {
    if (to - from == 1) {
      return Hashing.sha256(new byte[] {0}, heads.get(from));
    }
    int middle = from + Integer.highestOneBit(to - from - 1);
    return Hashing.sha256(new byte[] {1}, root(from, middle), root(middle, to));
  }
}
