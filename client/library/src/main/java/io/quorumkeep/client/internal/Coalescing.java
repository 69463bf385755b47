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
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Decides which calls share a batch. A batch is answered as a whole, so only fast operations do:
 * retrievals, creations of secret keys, and secret-key operations on little data.
 */
final class Coalescing {
  private static final int MAX_REQUEST_BYTES = 8 << 10;
  private static final long MIN_TIMEOUT_NANOS = 10 * Coalescer.MAX_WAIT.toNanos();

  /** Later attempts go alone, in case the batch itself is the problem. */
  private static final int MAX_ATTEMPTS = 2;

  private static final int MAX_KEY_PAIRS = 4_096;

  /** The first byte of what a secret key encrypted. A public key's output has no header. */
  private static final byte HEADER_FORMAT = 1;

  /** A key pair can take seconds to generate. */
  private static final Set<KeyAlgorithm> SECRET_KEYS =
      EnumSet.range(KeyAlgorithm.KEY_ALGORITHM_AES_128, KeyAlgorithm.KEY_ALGORITHM_HMAC_SHA224);

  // One for each attempt number, because that selects the site.
  private final List<Coalescer> retrievals;
  private final List<Coalescer> computations;
  private final List<Coalescer> creations;

  /** The names that turned out to be key pairs. Only a response tells. */
  private final Set<String> keyPairs = ConcurrentHashMap.newKeySet();

  Coalescing(ClusterConnection connection) {
    this.retrievals = coalescers(connection, BatchFormat.RETRIEVE);
    this.computations = coalescers(connection, BatchFormat.COMPUTE);
    this.creations = coalescers(connection, BatchFormat.CREATE);
  }

  private static List<Coalescer> coalescers(
      ClusterConnection connection, BatchFormat<?, ?> format) {
    return IntStream.rangeClosed(1, MAX_ATTEMPTS)
        .mapToObj(attempt -> new Coalescer(connection, format, attempt))
        .toList();
  }

  /** Returns a sender that coalesces if it can, and uses {@code alone} otherwise. */
  <A> Attempt.Sender<A> around(UnarySender<? extends Message, A> alone, String traceparent) {
    Message request = alone.request();
    List<Coalescer> byAttempt = coalescersOf(request);
    if (byAttempt.isEmpty() || request.getSerializedSize() > MAX_REQUEST_BYTES) {
      return alone;
    }
    return (number, timeoutNanos, caller) -> {
      Attempt.Observer<A> observer =
          encryptingKeyOf(request).isEmpty() ? caller : learning(request, caller);
      if (number > MAX_ATTEMPTS || timeoutNanos < MIN_TIMEOUT_NANOS) {
        return alone.send(number, timeoutNanos, observer);
      }
      CoalescedCall.Item<A> item =
          new CoalescedCall.Item<>(alone, traceparent, timeoutNanos, observer);
      byAttempt.get(number - 1).add(item);
      return item;
    };
  }

  /** Empty if the request must go alone. */
  private List<Coalescer> coalescersOf(Message request) {
    if (request instanceof RetrieveKeyRequest) {
      return retrievals;
    }
    if (request instanceof CreateKeyRequest create) {
      return SECRET_KEYS.contains(create.getAlgorithm()) ? creations : List.of();
    }
    return usesSecretKey(request) ? computations : List.of();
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
