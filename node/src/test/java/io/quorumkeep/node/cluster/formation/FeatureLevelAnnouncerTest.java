// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.state.commit.CommitFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureLevelAnnouncerTest {
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");
  private static final CommandBody.SupportFeatureLevel WORDS =
      new CommandBody.SupportFeatureLevel("n1", 15, MEMBERS);

  private final CommitFixture fixture = new CommitFixture(10, 100);
  private Features replayed = Features.START.supporting("n1", 15, MEMBERS);
  private final FeatureLevelAnnouncer announcer =
      new FeatureLevelAnnouncer(() -> WORDS, fixture.scheduler, fixture.commands(), () -> replayed);

  @Test
  void givenReplayThatMetItsOwnLevel_whenItReachesARollback_thenTheLevelIsAnnouncedAgain() {
    announcer.start();
    fixture.runFor(Duration.ofMillis(10_500));
    assertThat(fixture.log.bodies()).isEmpty();

    replayed = replayed.supporting("n1", 12, MEMBERS);
    fixture.runFor(Duration.ofSeconds(1));

    assertThat(fixture.log.bodies()).containsExactly(WORDS);
  }
}
