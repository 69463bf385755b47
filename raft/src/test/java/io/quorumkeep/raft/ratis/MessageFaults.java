// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.ratis.ScriptedNetwork.Route;
import io.quorumkeep.raft.testing.TestCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.stub.MetadataUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/**
 * Drops, delays and repeats the messages of a {@link ScriptedCluster}. It neither changes nor
 * invents any.
 */
final class MessageFaults implements ScriptedNetwork.Rule, AutoCloseable {
  private static final int MAX_REMEMBERED = 400;
  private static final int REPLAYED = 6;

  private final TestCluster files;
  private final Map<String, List<Sent>> history = new HashMap<>();
  private final Map<String, ManagedChannel> channels = new HashMap<>();
  private final Map<String, Integer> remaining = new ConcurrentHashMap<>();
  private final Map<String, Integer> repeating = new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<Void>> delays = new ConcurrentHashMap<>();
  private final Set<String> cutOff = ConcurrentHashMap.newKeySet();
  private boolean closed;

  private record Sent(Route route, Object message) {}

  MessageFaults(TestCluster files) {
    this.files = files;
  }

  void split(List<String> side) {
    cutOff.clear();
    cutOff.addAll(side);
  }

  void dropAfter(String node, int messages) {
    remaining.put(node, messages);
  }

  void delay(String node) {
    delays.putIfAbsent(node, new CompletableFuture<>());
  }

  /** Lasts until the end of the history. */
  void repeat(String node, int distance) {
    repeating.put(node, distance);
  }

  void mend(String node) {
    cutOff.remove(node);
    remaining.remove(node);
    Optional.ofNullable(delays.remove(node)).ifPresent(delay -> delay.complete(null));
  }

  synchronized void replay(String node, long seed) {
    List<Sent> sent = history.getOrDefault(node, List.of());
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < Math.min(REPLAYED, sent.size()); i++) {
      // Recent messages are likelier, because they still overlap the log.
      resend(sent, sent.size() - 1 - (int) (Math.pow(random.nextDouble(), 3) * sent.size()));
    }
  }

  @Override
  public @Nullable Object request(Route route, Object message) {
    boolean changesLog =
        message instanceof InstallSnapshotRequestProto
            || (message instanceof AppendEntriesRequestProto append
                && append.getEntriesCount() > 0);
    boolean isElection =
        message instanceof RequestVoteRequestProto
            || message instanceof StartLeaderElectionRequestProto;
    boolean isLost =
        !deliversResponse(route, message)
            || (changesLog
                && Objects.requireNonNullElse(
                        remaining.computeIfPresent(route.callee(), (node, left) -> left - 1), 0)
                    < 0);
    if (changesLog || isElection) {
      remember(new Sent(route, message), isLost);
    }
    if (!isLost && (changesLog || isElection || message instanceof AppendEntriesRequestProto)) {
      delays.getOrDefault(route.callee(), CompletableFuture.completedFuture(null)).join();
    }
    return isLost ? null : message;
  }

  @Override
  public boolean deliversResponse(Route route, Object message) {
    return cutOff.contains(route.caller()) == cutOff.contains(route.callee());
  }

  private synchronized void remember(Sent message, boolean isLost) {
    List<Sent> sent = history.computeIfAbsent(message.route().callee(), node -> new ArrayList<>());
    sent.add(message);
    if (sent.size() > MAX_REMEMBERED) {
      sent.remove(0);
    }
    Integer distance = repeating.get(message.route().callee());
    if (!isLost && distance != null && distance <= sent.size()) {
      resend(sent, sent.size() - distance);
    }
  }

  /** A chunk comes with the earlier chunks of its snapshot. */
  private void resend(List<Sent> sent, int index) {
    if (closed) {
      return;
    }
    Metadata late = new Metadata();
    late.put(ScriptedNetwork.LATE, "");
    var stub =
        RaftServerProtocolServiceGrpc.newStub(channel(sent.get(index).route()))
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(late))
            .withDeadlineAfter(2, TimeUnit.SECONDS);
    Object message = sent.get(index).message();
    if (message instanceof AppendEntriesRequestProto append) {
      stub.appendEntries(new Unread<>()).onNext(append);
    } else if (message instanceof RequestVoteRequestProto vote) {
      stub.requestVote(vote, new Unread<>());
    } else if (message instanceof StartLeaderElectionRequestProto transfer) {
      stub.startLeaderElection(transfer, new Unread<>());
    } else if (message instanceof InstallSnapshotRequestProto last) {
      var call = stub.installSnapshot(new Unread<>());
      for (Sent earlier : sent.subList(0, index + 1)) {
        if (earlier.message() instanceof InstallSnapshotRequestProto chunk
            && chunk
                .getSnapshotChunk()
                .getRequestId()
                .equals(last.getSnapshotChunk().getRequestId())) {
          call.onNext(chunk);
        }
      }
    }
  }

  private ManagedChannel channel(Route route) {
    ManagedChannel channel =
        channels.computeIfAbsent(
            route.caller() + route.callee(), pair -> files.connect(route.caller(), route.callee()));
    channel.resetConnectBackoff();
    return channel;
  }

  @Override
  public synchronized void close() {
    closed = true;
    ExplorerStep.NODES.forEach(this::mend);
    channels.values().forEach(ManagedChannel::shutdownNow);
  }

  /** The sender has given up on the call. {@link RaftInvariants} still sees the responses. */
  private static final class Unread<A> implements StreamObserver<A> {
    @Override
    public void onNext(A response) {}

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }
}
