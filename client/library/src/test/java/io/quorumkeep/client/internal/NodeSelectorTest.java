// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.Duration;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.MemberContact;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each node is a letter. */
class NodeSelectorTest {
  private static final Failure LOST = Failure.of(ErrorCode.UNAVAILABLE, "lost", "");

  private final Map<String, NodeState> probing = new HashMap<>();
  private NodeSelector selector;
  private long now = System.nanoTime();

  @BeforeEach
  void connect() {
    start("abc", "abc", "");
  }

  @Test
  void givenOverlappingCalls_whenOneIsRetried_thenItTriesEachNodeBeforeAnyTwice() {
    Route route = new Route();
    List<String> tried = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Route.Leg leg = route.next();
      tried.add(pick(leg));
      leg.answered();
      calls(2);
    }

    assertThat(tried).containsExactlyInAnyOrder("a", "b", "c");
  }

  @Test
  void givenAttemptThatStillWaits_whenItsHedgeIsRetried_thenThatNeverJoinsIt() {
    Route route = new Route();
    String waiting = pick(route.next());

    for (int i = 0; i < 6; i++) {
      Route.Leg hedge = route.next();
      assertThat(pick(hedge)).isNotEqualTo(waiting);
      hedge.failed(LOST);
    }
  }

  @Test
  void givenOverdueAttempt_whenOtherCallsCome_thenTheyAvoidItsNodeForAWhile() {
    Route.Leg leg = new Route().next();
    String slow = pick(leg);

    leg.overdue();

    assertThat(calls(9)).doesNotContain(slow);
    now = System.nanoTime();
    pass(2_000);
    assertThat(calls(9)).contains(slow);
  }

  @Test
  void givenNodeThatFallsSilent_whenASecondHasPassed_thenItGetsNoCallsUntilItResponds() {
    "abc".chars().forEach(node -> report(status(Character.toString(node))));
    String silent = pick(new Route().next());

    pass(500);
    assertThat(due()).containsExactly(silent);
    pass(500);
    assertThat(calls(9)).doesNotContain(silent);

    report(status(silent));
    assertThat(calls(9)).contains(silent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "near"})
  void givenANodeThatJustStarted_whenTimePasses_thenItsShareGrowsFromUnderOnePercent(String site) {
    start("abc", "abc", site);
    report(
        status("a").setSite("near").setUptime(Duration.getDefaultInstance()),
        status("b"),
        status("c"));

    assertThat(Collections.frequency(calls(1_000), "a")).isBetween(1, 9);
    pass(30_000);
    assertThat(Collections.frequency(calls(1_000), "a")).isBetween(15, 40);
    pass(90_000);
    assertThat(Collections.frequency(calls(1_000), "a"))
        .isCloseTo(site.isEmpty() ? 333 : 1_000, within(10));
  }

  @Test
  void givenOnlyAColdNodeIsReady_whenCalling_thenItGetsAllCalls() {
    report(status("a").setUptime(Duration.getDefaultInstance()), status("b").addProblems("sealed"));

    assertThat(calls(100)).containsOnly("a");
    pass(500);
    assertThat(due()).containsExactly("b");
  }

  @Test
  void givenANodeThatReconnects_whenCalling_thenItGetsNothingUntilItIsProbed() {
    report(status("a"), status("b"), status("c"));

    selector.setConnected(addresses("bc"), addresses("abc"), now);
    selector.setConnected(addresses("abc"), addresses("abc"), now);

    assertThat(calls(9)).doesNotContain("a");
    assertThat(due()).containsExactly("a");
    assertThat(due()).isEmpty();
  }

  @Test
  void givenDiscoveredAddresses_whenOneLeadsElsewhereOrIsUnprobed_thenNotEvenARetryGoesThere() {
    start("a", "abcde", "");
    report(
        status("a"),
        status("b"),
        status("c").setClusterId("staging"),
        status("d").setCallerAddress("192.0.2.9"));

    assertThat(Stream.generate(new Route()::next).limit(9).map(this::pick)).containsOnly("a", "b");
    pass(60_000);
    assertThat(calls(9)).containsOnly("a");
  }

  @Test
  void givenNodesThatNameNoCluster_whenOthersAreConnected_thenOnlyTheGivenOneIsUsed() {
    start("a", "ab", "");
    report(status("a").clearClusterId(), status("b").clearClusterId());

    assertThat(calls(9)).containsOnly("a");
  }

  @Test
  void givenAddressThatMovesToARestoredCluster_whenItIsReady_thenTheOldMembersAreLeft() {
    start("a", "ab", "");
    report(status("a").setAppliedIndex(9), status("b"));

    report(status("a").setClusterId("restored").addProblems("sealed"));
    assertThat(calls(9)).containsOnly("b");

    report(
        status("a")
            .setClusterId("restored")
            .addMembers(MemberContact.newBuilder().setClientAddress("x:1")));
    assertThat(calls(9)).containsOnly("a");
    assertThat(selector.members().discovered()).containsExactly(new NodeAddress("x", 1));
  }

  @Test
  void givenLoadBalancer_whenItsNodeIsAlsoReachedDirectly_thenThatNodeGetsOneShare() {
    start("l", "lab", "");
    report(status("a"), status("b"));
    selector.probed(Objects.requireNonNull(probing.get("l")), status("a").build(), now);

    assertThat(calls(4)).containsExactlyInAnyOrder("a", "a", "b", "b");
  }

  @Test
  void givenPreference_whenOnlyOtherNodesAreReady_thenItYields() {
    report(status("a").setOffloaded(true), status("b"));
    Supplier<String> batch = () -> pick(new Route().next(), node -> !node.status().getOffloaded());

    assertThat(Stream.generate(batch).limit(9)).containsOnly("b");
    selector.probed(Objects.requireNonNull(probing.get("b")), null, now);
    assertThat(batch.get()).isEqualTo("a");
  }

  @ParameterizedTest
  @CsvSource({
    "quorumkeep.keys.svc, a.quorumkeep-nodes.keys.svc, 1",
    "keys.example.org, a.quorumkeep-nodes.keys.svc, 0",
    "keys.example.org, a.badexample.org, 0",
    "example.org, other.org, 0",
    "localhost, a.example.org, 0",
    "192.0.2.1, 10.0.2.1, 0"
  })
  void givenToken_whenAMemberIsInAnotherDomain_thenItIsNotProbed(
      String given, String advertised, int probed) {
    MemberList members = new MemberList(List.of(new NodeAddress(given, 1)), /* discovers= */ true);

    members.learn(
        status("a").addMembers(MemberContact.newBuilder().setClientAddress(advertised)).build(),
        /* isGiven= */ true);

    assertThat(members.discoveredInGivenDomains()).hasSize(probed);
  }

  private void start(String given, String connected, String site) {
    List<NodeAddress> named =
        given.chars().mapToObj(node -> new NodeAddress(Character.toString(node), 1)).toList();
    selector = new NodeSelector(new MemberList(named, /* discovers= */ true), site);
    selector.setConnected(addresses(connected), addresses(given), now);
  }

  private static List<InetSocketAddress> addresses(String nodes) {
    return nodes
        .chars()
        .mapToObj(node -> InetSocketAddress.createUnresolved(Character.toString(node), 1))
        .toList();
  }

  private static GetNodeStatusResponse.Builder status(String node) {
    return GetNodeStatusResponse.newBuilder().setNode(node).setClusterId("production");
  }

  private void report(GetNodeStatusResponse.Builder... statuses) {
    due();
    for (GetNodeStatusResponse.Builder status : statuses) {
      selector.probed(Objects.requireNonNull(probing.get(status.getNode())), status.build(), now);
    }
  }

  private List<String> due() {
    List<NodeState> due = selector.dueForProbe(now);
    due.forEach(node -> probing.put(node.address().getHostString(), node));
    return due.stream().map(node -> node.address().getHostString()).toList();
  }

  private void pass(int millis) {
    now += TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private String pick(Route.Leg leg) {
    return pick(leg, node -> true);
  }

  private String pick(Route.Leg leg, Predicate<NodeState> preferred) {
    return Objects.requireNonNull(selector.pick(leg, node -> true, preferred, now))
        .address()
        .getHostString();
  }

  /** Where so many successful calls go. */
  private List<String> calls(int count) {
    List<String> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Route.Leg leg = new Route().next();
      nodes.add(pick(leg));
      leg.answered();
    }
    return nodes;
  }
}
