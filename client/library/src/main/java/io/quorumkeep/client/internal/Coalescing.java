// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DeriveKeyRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.GenerateDataKeyResponse;
import io.quorumkeep.v1.GenerateMacRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.ReEncryptRequest;
import io.quorumkeep.v1.ReEncryptResponse;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.UnwrapKeyRequest;
import io.quorumkeep.v1.VerifyMacRequest;
import io.quorumkeep.v1.WrapKeyRequest;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which calls share a batch. A batch is answered as a whole, so only fast operations do:
 * retrievals, creations of secret keys, and secret-key operations on little data.
 */
final class Coalescing {
  private static final int MAX_REQUEST_BYTES = 8 << 10;
  private static final long MIN_TIMEOUT_NANOS = 20 * Coalescer.MAX_WAIT.toNanos();

  /** Later attempts go alone, in case the batch itself is the problem. */
  private static final int MAX_ATTEMPTS = 2;

  private static final int MAX_KEY_PAIRS = 4_096;

  /** The first byte of what a secret key encrypted. A public key's output has no header. */
  private static final byte HEADER_FORMAT = 1;

  /** A key pair can take seconds to generate. */
  private static final Set<KeyAlgorithm> SECRET_KEYS =
      EnumSet.range(KeyAlgorithm.KEY_ALGORITHM_AES_128, KeyAlgorithm.KEY_ALGORITHM_HMAC_SHA224);

  private final ClusterConnection connection;
  private final Map<BatchFormat<?, ?>, Coalescer> firstAttempts = new HashMap<>();

  /** By the node of the first attempt, because all calls of a batch must avoid the same one. */
  private final Map<@Nullable NodeState, Map<BatchFormat<?, ?>, Coalescer>> retries =
      new WeakHashMap<>();

  /** The names that turned out to be key pairs. Only a response tells. */
  private final Set<String> keyPairs = ConcurrentHashMap.newKeySet();

  Coalescing(ClusterConnection connection) {
    this.connection = connection;
    List.of(BatchFormat.RETRIEVE, BatchFormat.COMPUTE, BatchFormat.CREATE)
        .forEach(format -> firstAttempts.put(format, new Coalescer(connection, format)));
  }

  private Coalescer coalescer(BatchFormat<?, ?> format, Route.Leg leg) {
    if (leg.number() == 1) {
      return Objects.requireNonNull(firstAttempts.get(format));
    }
    synchronized (retries) {
      return retries
          .computeIfAbsent(leg.route().firstNode(), node -> new HashMap<>())
          .computeIfAbsent(format, same -> new Coalescer(connection, format));
    }
  }

  /** Returns a sender that coalesces if it can, and uses {@code alone} otherwise. */
  <A> Attempt.Sender<A> around(UnarySender<? extends Message, A> alone, String traceparent) {
    Message request = alone.request();
    BatchFormat<?, ?> format = formatOf(request);
    if (format == null || request.getSerializedSize() > MAX_REQUEST_BYTES) {
      return alone;
    }
    return (leg, timeoutNanos, caller) -> {
      Attempt.Observer<A> observer =
          encryptingKeyOf(request).isEmpty() ? caller : learning(request, caller);
      if (leg.number() > MAX_ATTEMPTS || timeoutNanos < MIN_TIMEOUT_NANOS) {
        return alone.send(leg, timeoutNanos, observer);
      }
      CoalescedCall.Item<A> item =
          new CoalescedCall.Item<>(alone, leg, traceparent, timeoutNanos, observer);
      coalescer(format, leg).add(item);
      return item;
    };
  }

  /** Null if the request must go alone. */
  private @Nullable BatchFormat<?, ?> formatOf(Message request) {
    if (request instanceof RetrieveKeyRequest) {
      return BatchFormat.RETRIEVE;
    }
    if (request instanceof CreateKeyRequest create) {
      return SECRET_KEYS.contains(create.getAlgorithm()) ? BatchFormat.CREATE : null;
    }
    return usesSecretKey(request) ? BatchFormat.COMPUTE : null;
  }

  private <A> Attempt.Observer<A> learning(Message request, Attempt.Observer<A> caller) {
    return new Attempt.Observer<>() {
      @Override
      public void answered(A response, String node) {
        learn(request, response);
        caller.answered(response, node);
      }

      @Override
      public void failed(Throwable thrown, String node) {
        caller.failed(thrown, node);
      }
    };
  }

  /** Remembers a key that encrypted with its public key. */
  private void learn(Message request, Object response) {
    ByteString ciphertext = ciphertextOf(response);
    if (!ciphertext.isEmpty() && ciphertext.byteAt(0) != HEADER_FORMAT) {
      if (keyPairs.size() >= MAX_KEY_PAIRS) {
        keyPairs.clear();
      }
      keyPairs.add(encryptingKeyOf(request));
    }
  }

  private boolean usesSecretKey(Message request) {
    String key = encryptingKeyOf(request);
    if (!key.isEmpty()) {
      return !keyPairs.contains(key);
    }
    return (request instanceof DecryptRequest decrypt
            && (decrypt.getName().isEmpty() || decrypt.hasLease()))
        || request instanceof ReEncryptRequest
        || request instanceof WrapKeyRequest
        || request instanceof UnwrapKeyRequest
        || request instanceof GenerateMacRequest
        || request instanceof VerifyMacRequest
        || request instanceof DeriveKeyRequest;
  }

  private static String encryptingKeyOf(Message request) {
    if (request instanceof EncryptRequest encrypt) {
      return encrypt.getName();
    }
    if (request instanceof GenerateDataKeyRequest generate) {
      return generate.getName();
    }
    return request instanceof ReEncryptRequest again ? again.getName() : "";
  }

  private static ByteString ciphertextOf(Object response) {
    if (response instanceof EncryptResponse encrypted) {
      return encrypted.getCiphertext();
    }
    if (response instanceof GenerateDataKeyResponse generated) {
      return generated.getCiphertext();
    }
    return response instanceof ReEncryptResponse again ? again.getCiphertext() : ByteString.EMPTY;
  }
}
