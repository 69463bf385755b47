// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.PeerChannel;
import io.quorumkeep.raft.PeerId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCallStreamObserver;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the calls that {@link PeerStreamClient}s send. A greeting tells them that the stream
 * works.
 */
public final class PeerStreamServer {
  static final MethodDescriptor<ByteString, ByteString> METHOD =
      PeerService.method("Stream").toBuilder()
          .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
          .build();

  /** Unanswered calls on one stream. */
  static final int MAX_CALLS = 256;

  /** Applying so much takes longer than sending a message. */
  static final int LARGE_ENTRY_BYTES = 2 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(PeerStreamServer.class);

  private final CommitPiggyback piggyback;

  /** The newest stream of each peer. */
  private final Map<PeerId, Session> sessions = new ConcurrentHashMap<>();

  public PeerStreamServer(CommitPiggyback piggyback) {
    this.piggyback = piggyback;
  }

  public CommitPiggyback piggyback() {
    return piggyback;
  }

  /** Whether the peer learns of commits from its calls. Older builds open no stream. */
  boolean serves(PeerId peer) {
    return sessions.containsKey(peer);
  }

  /** Lets the followers apply a large entry while the leader does, rather than afterward. */
  public void onApplying(int entryBytes) {
    if (entryBytes >= LARGE_ENTRY_BYTES) {
      sessions.values().forEach(Session::announce);
    }
  }

  StreamObserver<ByteString> open(
      Map<String, PeerChannel.Handler> handlers, StreamObserver<ByteString> responses) {
    Session session = new Session(handlers, (ServerCallStreamObserver<ByteString>) responses);
    session.responses.setOnCancelHandler(session::forget);
    sessions.put(session.caller, session);
    session.send(PeerFrame.NO_CALL, Status.Code.OK, ByteString.EMPTY);
    return session;
  }

  private final class Session implements StreamObserver<ByteString> {
    private final PeerId caller = PeerService.CALLER.get();
    private final BooleanSupplier isWelcome = PeerService.IS_WELCOME.get();
    private final Map<String, PeerChannel.Handler> handlers;
    private final ServerCallStreamObserver<ByteString> responses;

    // Guarded by this.
    private int unanswered;
    private boolean ended;

    Session(
        Map<String, PeerChannel.Handler> handlers, ServerCallStreamObserver<ByteString> responses) {
      this.handlers = handlers;
      this.responses = responses;
    }

    @Override
    public void onNext(ByteString bytes) {
      if (!isWelcome.getAsBoolean()) {
        end(Status.PERMISSION_DENIED);
        return;
      }
      PeerFrame request = PeerFrame.decode(bytes);
      piggyback.read(request.commit());
      PeerChannel.Handler handler = handlers.get(request.label());
      if (!admit()) {
        end(Status.RESOURCE_EXHAUSTED);
      } else if (handler == null) {
        answer(request, Status.Code.UNIMPLEMENTED, ByteString.EMPTY);
      } else {
        PeerService.handle(
            request.label(),
            handler,
            caller,
            request.payload(),
            response -> answer(request, Status.Code.OK, response),
            () -> answer(request, Status.Code.INTERNAL, ByteString.EMPTY));
      }
    }

    private synchronized boolean admit() {
      return !ended && ++unanswered <= MAX_CALLS;
    }

    private synchronized void answer(PeerFrame request, Status.Code code, ByteString response) {
      unanswered--;
      send(request.id(), code, response);
    }

    /** A peer that reads nothing gets nothing more. */
    private synchronized void announce() {
      if (!ended && responses.isReady()) {
        send(PeerFrame.NO_CALL, Status.Code.OK, ByteString.EMPTY);
      }
    }

    private synchronized void send(long id, Status.Code code, ByteString payload) {
      if (!ended) {
        responses.onNext(new PeerFrame(id, code.name(), piggyback.write(), payload).encode());
      }
    }

    private synchronized void end(Status status) {
      if (!ended) {
        forget();
        responses.onError(status.asRuntimeException());
      }
    }

    private synchronized void forget() {
      ended = true;
      sessions.remove(caller, this);
    }

    @Override
    public void onError(Throwable failure) {
      LOG.debug("the stream from {} ended", caller, failure);
      forget();
    }

    /** A client ends its stream only when it waits for nothing. */
    @Override
    public void onCompleted() {
      end(Status.CANCELLED);
    }
  }
}
