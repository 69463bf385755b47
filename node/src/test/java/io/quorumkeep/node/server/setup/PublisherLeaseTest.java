// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.runtime.time.ManualScheduler;
import io.quorumkeep.peer.v1.PublishAuditRequest;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes 1 to 3 vote, and node 0 listens. Node 1 leads. */
class PublisherLeaseTest {
  private static final int BACKLOG_LIMIT = 1_000;

  private final ManualScheduler time = new ManualScheduler();
  private final List<PublisherLease> nodes = new ArrayList<>();
  private final Set<Integer> voters = new HashSet<>(Set.of(1, 2, 3));
  private final Set<Integer> publishing = new HashSet<>();
  private final Set<Integer> withoutBrokers = new HashSet<>();
  private final Set<Integer> cutOff = new HashSet<>();
  private CompletableFuture<Void> delivery = CompletableFuture.completedFuture(null);
  private final List<PeerId> blamed = new ArrayList<>();
  private int leader = 1;
  private long head;
  private long published;

  /** Each letter is the topic of a node, and a space stands for a file. */
  private void start(String topics) {
    IntStream.range(0, 4)
        .forEach(n ->
            nodes.add(
                new PublisherLease(
                    new PublisherLease.Dependencies(
                        ByteString.copyFromUtf8(topics.substring(n, n + 1).strip()),
                        BACKLOG_LIMIT,
                        () -> status(n),
                        () -> new PublisherLease.Progress(head, published),
                        (peer, method, body, timeout) ->
                            call(n, peer.value().charAt(1) - '0', body),
                        isOn ->
                            assertThat(isOn ? publishing.add(n) : publishing.remove(n)).isTrue(),
                        blamed::add),
                    time)));
    nodes.get(leader).role(true);
  }

  private void startAndHandOver() {
    start("aaaa");
    assertThat(publishersDuring(29)).containsOnly(1);
    assertThat(publishersDuring(100)).containsOnly(2);
  }

  private static PeerId id(int node) {
    return new PeerId("n" + node);
  }

  private RaftStatus status(int node) {
    return new RaftStatus(
        id(node),
        id(leader),
        1,
        0,
        0,
        IntStream.range(0, 4).mapToObj(n -> new Peer(id(n), "", "", voters.contains(n))).toList());
  }

  private CompletableFuture<ByteString> call(int from, int to, ByteString body) {
    if (cutOff.contains(to)) {
      return CompletableFuture.failedFuture(new IllegalStateException("no route"));
    }
    ByteString response = nodes.get(to).onOffer(id(from), body);
    return delivery.thenApply(delivered -> response);
  }

  /**
   * Adds a record in each second. Returns the nodes that published, in the order of their turns.
   */
  private List<Integer> publishersDuring(long seconds) {
    List<Integer> turns = new ArrayList<>();
    for (long i = 0; i < seconds; i++) {
      time.runFor(PublisherLease.RENEWAL);
      head++;
      nodes.forEach(PublisherLease::tick);
      assertThat(publishing).hasSize(1);
      int node = publishing.iterator().next();
      published = withoutBrokers.contains(node) ? published : head;
      if (turns.isEmpty() || turns.get(turns.size() - 1) != node) {
        turns.add(node);
      }
    }
    return turns;
  }

  @ParameterizedTest
  @CsvSource({"aaba, 3", "'aa a', 3", "aabb, 1", "'a aa', 1", "'    ', 1"})
  void givenOtherDestinations_whenTheLeaseIsOffered_thenOnlyAVoterWithTheSameTopicGetsIt(
      String topics, int holder) {
    start(topics);

    assertThat(publishersDuring(200)).containsOnly(1, holder).endsWith(holder);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void givenHolder_whenItIsCutOffOrDemoted_thenTheLeaderResumesAndLaterPicksAnother(
      boolean isCutOff) {
    startAndHandOver();

    assertThat(isCutOff ? cutOff.add(2) : voters.remove(2)).isTrue();

    assertThat(publishersDuring(5)).containsExactly(2, 1);
    assertThat(publishersDuring(100)).containsExactly(1, 3);
  }

  @Test
  void givenFollowersWithoutBrokers_whenRecordsWait_thenEachIsTriedOnlyRarely() {
    startAndHandOver();

    withoutBrokers.addAll(Set.of(2, 3));

    assertThat(publishersDuring(20)).containsExactly(2, 1);
    assertThat(publishersDuring(500)).containsExactly(1, 3, 1);
    assertThat(blamed).containsExactly(id(2), id(3));
    withoutBrokers.clear();
    assertThat(publishersDuring(200)).containsExactly(1, 2);
  }

  @Test
  void givenHolder_whenTheOutboxIsHalfFullAndTheBrokersAreDown_thenTheLeaderKeepsTheJob() {
    startAndHandOver();

    withoutBrokers.addAll(voters);
    head += BACKLOG_LIMIT / 2;

    assertThat(publishersDuring(5)).containsExactly(2, 1);
    assertThat(publishersDuring(200)).containsOnly(1);
    withoutBrokers.clear();
    cutOff.add(3);
    assertThat(publishersDuring(70)).as("after the outage").containsExactly(1, 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void givenResponseOnItsWay_whenAnotherNodeIsElected_thenOnlyThatOnePublishes(int elected) {
    startAndHandOver();
    delivery = new CompletableFuture<>();
    assertThat(publishersDuring(1)).containsOnly(2);

    leader = elected;
    nodes.get(1).role(false);
    nodes.get(elected).role(true);
    delivery.complete(null);

    PublishAuditRequest offer =
        PublishAuditRequest.newBuilder().setDestination(ByteString.copyFromUtf8("a")).build();
    assertThat(call(1, 5 - elected, offer.toByteString()).join()).isEmpty();
    assertThat(publishersDuring(29)).containsOnly(elected);
  }

  @Test
  void givenResponseOnItsWay_whenTheLeaseIsRevoked_thenItIsNotRenewed() {
    startAndHandOver();
    delivery = new CompletableFuture<>();
    assertThat(publishersDuring(1)).containsOnly(2);

    nodes.get(1).role(true);
    delivery.complete(null);

    assertThat(publishing).contains(1);
  }
}
