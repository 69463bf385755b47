// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.PeerCallException;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.LogLimits;
import io.quorumkeep.raft.ratis.transport.CommitPiggyback;
import io.quorumkeep.raft.testing.TestCluster;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerStreamTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  @TempDir static Path directory;
  private static TestCluster cluster;

  private String leader;
  private String follower;

  @BeforeAll
  static void startCluster() {
    cluster = new TestCluster(directory, 3, LogLimits.DEFAULT);
    cluster.electSlowly();
    // Only a call on a stream has no gRPC deadline.
    cluster.handler(
        "streamed",
        (caller, request) ->
            CompletableFuture.completedFuture(
                Context.current().getDeadline() == null ? request : ByteString.EMPTY));
    cluster.handler("never", (caller, request) -> new CompletableFuture<>());
    cluster.handler(
        "fails",
        (caller, request) ->
            CompletableFuture.failedFuture(new IllegalStateException("a secret reason")));
    cluster.startAll();
  }

  @AfterAll
  static void stopCluster() {
    cluster.close();
  }

  @BeforeEach
  void awaitStream() {
    leader = cluster.awaitLeader();
    follower = cluster.aFollower();
    Awaitility.await()
        .atMost(LONG)
        .ignoreExceptions()
        .until(() -> !call("streamed", "open?", LONG).join().isEmpty());
  }

  private CompletableFuture<ByteString> call(String method, String request, Duration timeout) {
    return cluster
        .node(follower)
        .channel()
        .callOverStream(new PeerId(leader), method, ByteString.copyFromUtf8(request), timeout);
  }

  private static void assertFails(CompletableFuture<?> call, Consumer<PeerCallException> check) {
    assertThat(call)
        .failsWithin(LONG)
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(PeerCallException.class, check);
  }

  @Test
  void givenManyCalls_whenTheyShareTheStream_thenEachGetsItsOwnResponse() {
    List<CompletableFuture<ByteString>> calls = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      calls.add(call("streamed", "call " + i, LONG));
    }

    for (int i = 0; i < calls.size(); i++) {
      assertThat(calls.get(i).join().toStringUtf8()).isEqualTo("call " + i);
    }
  }

  @Test
  void givenMethodsThatFail_whenCalledOverTheStream_thenTheErrorsAreThoseOfPlainCalls() {
    assertFails(call("unheardOf", "", LONG), e -> assertThat(e.isUnknownMethod()).isTrue());
    assertFails(
        call("fails", "", LONG),
        e -> assertThat(e).hasMessageContaining("INTERNAL").hasMessageNotContaining("secret"));
  }

  @Test
  @Tag("slow")
  void givenCallsWithoutResponse_whenTheyTimeOut_thenEachKeepsItsDeadlineAndTheStreamReopens() {
    CompletableFuture<ByteString> patient = call("never", "", Duration.ofSeconds(3));

    assertFails(
        call("never", "", Duration.ofMillis(50)),
        e -> assertThat(e.outcome()).isEqualTo(PeerCallException.Outcome.UNKNOWN));

    assertThat(patient).isNotDone();
    assertFails(patient, e -> assertThat(e).hasMessageContaining("DEADLINE_EXCEEDED"));
    awaitStream();
  }

  @Test
  void givenNoAnnouncement_whenAFollowerCallsTheLeader_thenTheResponseCommitsTheEntry() {
    int learned = 0;
    for (int i = 0; i < 20; i++) {
      LogPosition position = cluster.propose("entry " + i);
      // It commits only what is durable there. The next heartbeat comes after a second.
      for (int calls = 0; calls < 20 && committed() < position.index(); calls++) {
        call("streamed", "", LONG).join();
      }
      learned += committed() == position.index() ? 1 : 0;
    }

    assertThat(learned).isGreaterThan(10);
  }

  private long committed() {
    return cluster.node(follower).log().status().commitIndex();
  }

  @Test
  @Tag("slow")
  void givenUnannouncedEntry_whenTheCommitIndexIsOfAnotherGroupOrTerm_thenNothingIsCommitted() {
    // A heartbeat may commit the entry meanwhile, but not in every attempt.
    Awaitility.await().atMost(LONG).untilAsserted(this::commitOnlyByTheLeadersWord);
  }

  private void commitOnlyByTheLeadersWord() {
    RatisNode node = (RatisNode) cluster.node(follower);
    CommitPiggyback piggyback = new CommitPiggyback(cluster.clusterId());
    piggyback.start(node.division());
    LogPosition position = cluster.propose("unannounced");
    Awaitility.await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> node.division().getRaftLog().getFlushIndex() >= position.index());

    piggyback.onReply(
        AppendEntriesReplyProto.newBuilder()
            .setTerm(position.term())
            .setMatchIndex(position.index())
            .build());

    piggyback.read(stamp(new UUID(1, 2), position.term(), position.index()));
    piggyback.read(stamp(cluster.clusterId(), position.term() - 1, position.index()));
    long afterStrangers = committed();
    piggyback.read(stamp(cluster.clusterId(), position.term(), position.index() + 5));

    assertThat(afterStrangers).isLessThan(position.index());
    assertThat(committed()).isEqualTo(position.index());
  }

  private static ByteString stamp(UUID group, long term, long index) {
    return ByteString.copyFrom(
        ByteBuffer.allocate(4 * Long.BYTES)
            .putLong(group.getMostSignificantBits())
            .putLong(group.getLeastSignificantBits())
            .putLong(term)
            .putLong(index)
            .array());
  }
}
