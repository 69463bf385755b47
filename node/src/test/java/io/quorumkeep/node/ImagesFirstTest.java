// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.api.ApiClient;
import io.quorumkeep.node.commit.RequestFailedException;
import io.quorumkeep.node.commit.RequestFailure;
import io.quorumkeep.node.commit.Submissions;
import io.quorumkeep.node.crypto.ArchiveSealer;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyAttributes;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.RotationPolicy;
import io.quorumkeep.node.domain.key.UsageBudget;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.store.StateReader;
import io.quorumkeep.node.time.Time;
import io.quorumkeep.node.use.Images;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A mirrored key of many versions, and less time than their images take. */
class ImagesFirstTest {
  private static final KeyName NAME = new KeyName("pay", "mirrored");
  private static final int VERSIONS = 40;

  private long ids;

  @Test
  void givenLessTimeThanTheImagesTake_whenAskedAgainAndAgain_thenItGoesOnAndIsDoneInTheEnd() {
    try (SingleNode node = SingleNode.start()) {
      SlowSealer sealer = new SlowSealer(node.sealer());
      ApiClient keys = lifecycle(node, sealer);
      createMirrored(keys);
      KeyCommand.ScheduleDestruction plan =
          new KeyCommand.ScheduleDestruction(NAME, 0, Duration.ofDays(7), "");

      int asked = 1;
      while (!isDone(keys.change(request(), plan))) {
        assertThat(++asked).isLessThan(VERSIONS);
      }

      assertThat(asked).isGreaterThan(VERSIONS / 10);
      assertThat(Objects.requireNonNull(new StateReader(node.store()).key(NAME)).coveredVersions())
          .isEqualTo(VERSIONS);
    }
  }

  private static boolean isDone(CompletableFuture<Outcome> answer) {
    if (answer.handle((outcome, failure) -> failure == null).join()) {
      assertThat(answer.join().rejection()).isNull();
      return true;
    }
    assertThatThrownBy(answer::join)
        .cause()
        .isInstanceOfSatisfying(
            RequestFailedException.class,
            refused -> assertThat(refused.failure()).isEqualTo(RequestFailure.IMAGES_INCOMPLETE));
    return false;
  }

  private void createMirrored(ApiClient keys) {
    KeyAttributes mirrored =
        new KeyAttributes(
            UsagePeriods.WITHOUT_END,
            List.of(),
            "",
            "",
            true,
            true,
            true,
            RotationPolicy.MANUAL,
            UsageBudget.SAFE);
    var created =
        keys.create(
                request(),
                new ApiClient.NewKey(
                    NAME, KeyAlgorithm.AES_256, KeyUsages.DATA_ENCRYPTION, false, null, mirrored))
            .join();
    assertThat(created.rejection()).isNull();
    for (int version = 2; version <= VERSIONS; version++) {
      assertThat(keys.rotate(request(), NAME).join().rejection()).isNull();
    }
  }

  private static ApiClient lifecycle(SingleNode node, SlowSealer sealer) {
    return ApiClient.of(
        node.submissions(sealer),
        node.materials(),
        node.store(),
        new Images.Ports(sealer, new SystemEntropy()),
        node.log(),
        node.seals());
  }

  private Submissions.Request request() {
    return new Submissions.Request(
        new Origin(SingleNode.ADMIN, "127.0.0.1:1"),
        new RequestId(9, ++ids),
        1,
        Duration.ofSeconds(10));
  }

  /** Two seconds pass with each image, by its own clock. */
  private record SlowSealer(ArchiveSealer sealer, long[] passed) implements ArchiveSealer, Time {
    SlowSealer(ArchiveSealer sealer) {
      this(sealer, new long[1]);
    }

    @Override
    public boolean isConfigured() {
      return true;
    }

    @Override
    public byte[] seal(SecretBytes payload) {
      passed[0] += Duration.ofSeconds(2).toNanos();
      return sealer.seal(payload);
    }

    @Override
    public List<Recipient> recipients(byte[] image) {
      return sealer.recipients(image);
    }

    @Override
    public Instant now() {
      return Instant.now();
    }

    @Override
    public long nanos() {
      return System.nanoTime() + passed[0];
    }
  }
}
