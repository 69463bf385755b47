// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.Duration;
import io.quorumkeep.v1.GetNodeStatusResponse;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSelectorTest {
  private static final GetNodeStatusResponse OLDER_BUILD =
      GetNodeStatusResponse.getDefaultInstance();

  private final NodeSelector<String> selector = new NodeSelector<>();
  private long now;

  @BeforeEach
  void connect() {
    selector.setConnected(List.of("a", "b", "c"), now);
  }

  @Test
  void givenNoStatus_whenCallsAndRetriesAlternate_thenEachGoesToTheNextNode() {
    assertThat(Stream.of(false, true, false, true).map(retry -> selector.pick(retry, now)))
        .containsExactly("a", "b", "c", "a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "near"})
  void givenANodeThatJustStarted_whenTimePasses_thenItsShareGrowsFromUnderOnePercent(String site) {
    selector.probed("a", startedNow(), site, now);
    selector.probed("b", OLDER_BUILD, site, now);
    selector.probed("c", OLDER_BUILD, site, now);

    assertThat(callsOfThousandTo("a")).isBetween(1, 9);
    pass(30);
    assertThat(callsOfThousandTo("a")).isBetween(15, 40);
    pass(90);
    assertThat(callsOfThousandTo("a")).isCloseTo(site.isEmpty() ? 333 : 1_000, within(10));
  }

  @Test
  void givenOnlyAColdNodeIsReady_whenCalling_thenItGetsAllCalls() {
    selector.probed("a", startedNow(), "", now);
    selector.probed("b", OLDER_BUILD.toBuilder().addProblems("sealed").build(), "", now);
    selector.probed("c", null, "", now);

    assertThat(callsOfThousandTo("a")).isEqualTo(1_000);
    assertThat(selector.pick(true, now)).isNotEqualTo("a");
  }

  @Test
  void givenANodeThatReconnects_whenCalling_thenItGetsNothingUntilItIsProbed() {
    selector.dueForProbe(now).forEach(node -> selector.probed(node, OLDER_BUILD, "", now));

    selector.setConnected(List.of("b", "c"), now);
    selector.setConnected(List.of("a", "b", "c"), now);

    assertThat(callsOfThousandTo("a")).isZero();
    assertThat(selector.dueForProbe(now)).containsExactly("a");
    assertThat(selector.dueForProbe(now)).isEmpty();
  }

  @Test
  void givenAnUnreadyNode_whenTimePasses_thenItIsProbedSoonerThanTheOthers() {
    selector
        .dueForProbe(now)
        .forEach(node -> selector.probed(node, node.equals("a") ? null : OLDER_BUILD, "", now));

    pass(1);
    assertThat(selector.dueForProbe(now)).containsExactly("a");
    pass(4);
    assertThat(selector.dueForProbe(now)).containsExactly("b", "c");
  }

  @Test
  void givenAnOffloadedLeader_whenCalling_thenItGetsBatchesOnlyIfNoOtherIsReady() {
    selector.probed("a", OLDER_BUILD.toBuilder().setOffloaded(true).build(), "", now);
    selector.probed("b", OLDER_BUILD, "", now);
    selector.probed("c", null, "", now);

    assertThat(Stream.generate(() -> selector.pickForBatch(false, now)).limit(10))
        .containsOnly("b");
    assertThat(callsOfThousandTo("a")).isCloseTo(500, within(1));
    selector.probed("b", null, "", now);
    assertThat(selector.pickForBatch(false, now)).isEqualTo("a");
  }

  private static GetNodeStatusResponse startedNow() {
    return GetNodeStatusResponse.newBuilder()
        .setSite("near")
        .setUptime(Duration.getDefaultInstance())
        .build();
  }

  private void pass(int seconds) {
    now += TimeUnit.SECONDS.toNanos(seconds);
  }

  private int callsOfThousandTo(String node) {
    return Collections.frequency(
        Stream.generate(() -> selector.pick(false, now)).limit(1_000).toList(), node);
  }
}
