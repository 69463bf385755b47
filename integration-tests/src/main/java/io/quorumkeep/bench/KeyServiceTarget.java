// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.StreamObserver;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.BatchCreateKeysResponse;
import io.quorumkeep.v1.BatchRetrieveKeysResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.CreateKeyResult;
import io.quorumkeep.v1.KeyServiceGrpc;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResponse;
import io.quorumkeep.v1.RetrieveKeyResult;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.RotateKeyResponse;
import io.quorumkeep.v1.StreamRetrieveKeysRequest;
import io.quorumkeep.v1.StreamRetrieveKeysResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Calls of the key and retrieval services, over one or more connections in turn. */
final class KeyServiceTarget {
  private static final int CREATE_EVERY = 20;
  private static final int MATERIAL_BYTES = 32;

  private final List<RetrievalServiceGrpc.RetrievalServiceStub> retrievals = new ArrayList<>();
  private final List<KeyServiceGrpc.KeyServiceStub> keys = new ArrayList<>();
  private final List<Stream> streams = new ArrayList<>();
  private final BenchRequests requests;
  private final int versions;
  private final Workload workload;
  private final CallMode mode;
  private final ErrorCounts errors;
  private final AtomicLong turn = new AtomicLong();
  private final AtomicLong calls = new AtomicLong();

  KeyServiceTarget(
      List<Channel> channels,
      BenchRequests requests,
      int versions,
      Workload workload,
      CallMode mode,
      ErrorCounts errors) {
    this.versions = versions;
    this.requests = requests;
    this.workload = workload;
    this.mode = mode;
    this.errors = errors;
    for (Channel channel : channels) {
      retrievals.add(RetrievalServiceGrpc.newStub(channel));
      keys.add(KeyServiceGrpc.newStub(channel));
      if (mode == CallMode.STREAM) {
        streams.add(new Stream(RetrievalServiceGrpc.newStub(channel)));
      }
    }
  }

  void call(LoadTarget.Call call) {
    int connection = (int) (turn.getAndIncrement() % retrievals.size());
    if (createsNext()) {
      keys.get(connection).createKey(requests.create(), new Create(call));
      return;
    }
    switch (mode) {
      case LIBRARY -> throw new IllegalStateException("the library makes its own calls");
      case UNARY -> retrievals.get(connection).retrieveKey(next(), new Unary(call));
      case BATCH10, BATCH64, BATCH100 ->
          retrievals
              .get(connection)
              .batchRetrieveKeys(requests.batch(mode.keysPerCall()), new Batch(call));
      case STREAM -> streams.get(connection).send(call);
    }
  }

  boolean createsNext() {
    return workload == Workload.CREATE
        || (workload == Workload.MIXED && calls.getAndIncrement() % CREATE_EVERY == 0);
  }

  String nextName() {
    return switch (workload) {
      case RETRIEVE_VERSIONS -> requests.nextVersion(versions);
      case RETRIEVE_MANY -> requests.anyKey();
      default -> requests.nextKey();
    };
  }

  private RetrieveKeyRequest next() {
    return requests.retrieve(nextName());
  }

  /** Creates a key. */
  void create(CreateKeyRequest key, LoadTarget.Call call) {
    keys.get((int) (turn.getAndIncrement() % keys.size())).createKey(key, new Create(call));
  }

  /** Creates keys with one call. */
  void create(List<CreateKeyRequest> batch, LoadTarget.Call call) {
    keys.get((int) (turn.getAndIncrement() % keys.size()))
        .batchCreateKeys(
            BatchCreateKeysRequest.newBuilder().addAllRequests(batch).build(),
            new Single<>(call) {
              @Override
              int good(BatchCreateKeysResponse response) {
                response.getResultsList().stream()
                    .filter(CreateKeyResult::hasError)
                    .forEach(each -> errors.add(StatusProto.toStatusException(each.getError())));
                return 1;
              }
            });
  }

  /** Rotates a key. */
  void rotate(RotateKeyRequest key, LoadTarget.Call call) {
    keys.get(0).rotateKey(key, new Rotate(call));
  }

  /** Creates the keys that are retrieved. */
  void create(int index, LoadTarget.Call call) {
    keys.get(index % keys.size())
        .createKey(requests.create(BenchRequests.keyId(index)), new Create(call));
  }

  private static boolean isGood(RetrieveKeyResponse response) {
    return response.getMaterial().size() == MATERIAL_BYTES;
  }

  private static boolean isGood(RetrieveKeyResult result) {
    return result.hasKey() && isGood(result.getKey());
  }

  private static boolean isRefused(RetrieveKeyResult result) {
    return result.getError().getCode() == Status.Code.RESOURCE_EXHAUSTED.value();
  }

  private abstract class Single<T> implements StreamObserver<T> {
    private final LoadTarget.Call call;

    Single(LoadTarget.Call call) {
      this.call = call;
    }

    abstract int good(T response);

    /** How many items were refused because there is too much to do. */
    int refused(T response) {
      return 0;
    }

    @Override
    public void onNext(T response) {
      int good = good(response);
      int refused = refused(response);
      int all = this instanceof Batch ? mode.keysPerCall() : 1;
      call.answered(good, refused, all - good - refused);
    }

    @Override
    public void onError(Throwable failure) {
      errors.end(call, failure, mode.keysPerCall());
    }

    @Override
    public void onCompleted() {}
  }

  private final class Unary extends Single<RetrieveKeyResponse> {
    Unary(LoadTarget.Call call) {
      super(call);
    }

    @Override
    int good(RetrieveKeyResponse response) {
      return isGood(response) ? 1 : 0;
    }
  }

  private final class Create extends Single<CreateKeyResponse> {
    Create(LoadTarget.Call call) {
      super(call);
    }

    @Override
    int good(CreateKeyResponse response) {
      return 1;
    }
  }

  private final class Rotate extends Single<RotateKeyResponse> {
    Rotate(LoadTarget.Call call) {
      super(call);
    }

    @Override
    int good(RotateKeyResponse response) {
      return 1;
    }
  }

  private final class Batch extends Single<BatchRetrieveKeysResponse> {
    Batch(LoadTarget.Call call) {
      super(call);
    }

    @Override
    int good(BatchRetrieveKeysResponse response) {
      int good = 0;
      for (RetrieveKeyResult result : response.getResultsList()) {
        good += isGood(result) ? 1 : 0;
      }
      return good;
    }

    @Override
    int refused(BatchRetrieveKeysResponse response) {
      int refused = 0;
      for (RetrieveKeyResult result : response.getResultsList()) {
        refused += isRefused(result) ? 1 : 0;
      }
      return refused;
    }
  }

  /** One stream; answers come in any order. */
  private final class Stream implements StreamObserver<StreamRetrieveKeysResponse> {
    private final Map<Long, LoadTarget.Call> open = new ConcurrentHashMap<>();
    private final StreamObserver<StreamRetrieveKeysRequest> out;
    private final AtomicLong tags = new AtomicLong();

    Stream(RetrievalServiceGrpc.RetrievalServiceStub stub) {
      out = stub.streamRetrieveKeys(this);
    }

    void send(LoadTarget.Call call) {
      long tag = tags.incrementAndGet();
      open.put(tag, call);
      StreamRetrieveKeysRequest request =
          StreamRetrieveKeysRequest.newBuilder().setTag(tag).setRequest(next()).build();
      synchronized (out) {
        out.onNext(request);
      }
    }

    @Override
    public void onNext(StreamRetrieveKeysResponse response) {
      LoadTarget.Call call = open.remove(response.getTag());
      if (call == null) {
        errors.add(new IllegalStateException("an answer to nothing"));
        return;
      }
      boolean good = isGood(response.getResult());
      boolean refused = isRefused(response.getResult());
      if (!good && !refused) {
        errors.add(
            new IllegalStateException(
                String.valueOf(response.getResult().getError().getMessage())));
      }
      call.answered(good ? 1 : 0, refused ? 1 : 0, good || refused ? 0 : 1);
    }

    @Override
    public void onError(Throwable failure) {
      errors.add(failure);
      List<LoadTarget.Call> lost = List.copyOf(open.values());
      open.clear();
      lost.forEach(call -> call.answered(0, 1));
    }

    @Override
    public void onCompleted() {}
  }
}
