// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import com.google.protobuf.Message;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.Signature;
import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.VerifyRequest;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Calls the blocking methods of one client from a thread for each caller, as a service does. */
final class LibraryLoad implements AutoCloseable {
  private static final byte[] NO_CONTEXT = {};
  private static final ExecutorService CALLERS =
      Executors.newCachedThreadPool(DaemonThreads.factory("caller"));

  /** Set on a caller's thread. It makes its next call itself. */
  private static final ThreadLocal<Queue<Runnable>> NEXT = new ThreadLocal<>();

  private final QuorumkeepClient client;
  private final ErrorCounts errors;

  LibraryLoad(QuorumkeepClient client, ErrorCounts errors) {
    this.client = client;
    this.errors = errors;
  }

  Consumer<LoadTarget.Call> of(KeyServiceTarget keys, BenchRequests requests) {
    return calling(() -> {
      if (keys.createsNext()) {
        client.admin().createKey(requests.create());
      } else {
        client.retrieve(keys.nextName()).close();
      }
    });
  }

  /** Sends the same requests repeatedly, in turn. */
  Consumer<LoadTarget.Call> of(List<Message> requests) {
    List<Runnable> operations = requests.stream().map(this::operationOf).toList();
    AtomicLong turn = new AtomicLong();
    return calling(() -> operations.get((int) (turn.getAndIncrement() % operations.size())).run());
  }

  private Runnable operationOf(Message request) {
    if (request instanceof EncryptRequest encrypt) {
      byte[] plaintext = encrypt.getPlaintext().toByteArray();
      return () -> client.encrypt(encrypt.getName(), plaintext, NO_CONTEXT);
    }
    if (request instanceof DecryptRequest decrypt) {
      byte[] ciphertext = decrypt.getCiphertext().toByteArray();
      return () -> client.decrypt(ciphertext, NO_CONTEXT);
    }
    if (request instanceof SignRequest sign) {
      byte[] message = sign.getMessage().toByteArray();
      return () -> client.sign(sign.getName(), message);
    }
    if (request instanceof VerifyRequest verify) {
      Signature signature = new Signature(verify.getName(), verify.getSignature().toByteArray());
      byte[] message = verify.getMessage().toByteArray();
      return () -> client.verify(signature, message);
    }
    return () -> client.generateDataKey(((GenerateDataKeyRequest) request).getName()).close();
  }

  private Consumer<LoadTarget.Call> calling(Runnable operation) {
    return call -> {
      Runnable task = () -> run(operation, call);
      Queue<Runnable> own = NEXT.get();
      if (own == null) {
        CALLERS.execute(() -> callUntilStopped(task));
      } else {
        own.add(task);
      }
    };
  }

  private static void callUntilStopped(Runnable first) {
    Queue<Runnable> next = new ArrayDeque<>();
    NEXT.set(next);
    for (Runnable task = first; task != null; task = next.poll()) {
      task.run();
    }
  }

  private void run(Runnable operation, LoadTarget.Call call) {
    try {
      operation.run();
    } catch (QuorumkeepException e) {
      errors.end(call, e, 1);
      return;
    }
    call.answered(1, 0);
  }

  @Override
  public void close() {
    client.close();
  }
}
