// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.kubernetes;

import com.google.protobuf.ByteString;
import io.grpc.Deadline;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.kubernetes.v2.EncryptedSeed;
import io.quorumkeep.kubernetes.v2.ProviderStatus;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the key can be used, by encrypting and decrypting with it. So the response
 * follows from all that the cluster evaluates: the state of the key, the grants and their
 * conditions.
 *
 * <p>An API server goes on writing with its seed as long as it is told the id of that seed's key,
 * even by a provider that calls itself unhealthy. So the id is withheld once the cluster has
 * refused, and writing ends. While the cluster is only out of reach, the last id stays.
 */
final class KeyHealthCheck {
  static final String HEALTHY = "ok";

  private static final ByteString SAMPLE = ByteString.copyFrom(new byte[32]);
  private static final Duration FRESH_IF_HEALTHY = Duration.ofSeconds(90);
  private static final Duration FRESH_IF_NOT = Duration.ofSeconds(15);

  private final DekSeedCipher cipher;
  private final Consumer<String> log;

  private ProviderStatus last =
      ProviderStatus.newBuilder()
          .setVersion("v2")
          .setHealthz("the key has not been checked yet")
          .build();
  private long lastBeganAtNanos = System.nanoTime();
  private String lastLogged = "";

  /**
   * Tries nothing yet.
   *
   * @param log is told of each change
   */
  KeyHealthCheck(DekSeedCipher cipher, Consumer<String> log) {
    this.cipher = cipher;
    this.log = log;
  }

  /** Tries the key now. */
  ProviderStatus run(Deadline end) {
    long began = System.nanoTime();
    try {
      EncryptedSeed sample = cipher.encrypt(SAMPLE, end);
      var unused = cipher.decrypt(sample.getKeyId(), sample.getCiphertext(), end);
      return keep(began, sample.getKeyId(), null);
    } catch (QuorumkeepException e) {
      return keep(began, isRefusal(e) ? "" : null, e);
    }
  }

  synchronized ProviderStatus last() {
    return last;
  }

  boolean isHealthy() {
    return last().getHealthz().equals(HEALTHY);
  }

  /** It never is while an API server runs, because that asks more often. */
  synchronized boolean isStale() {
    Duration fresh = isHealthy() ? FRESH_IF_HEALTHY : FRESH_IF_NOT;
    return System.nanoTime() - lastBeganAtNanos > fresh.toNanos();
  }

  private static boolean isRefusal(QuorumkeepException failure) {
    return switch (failure.code()) {
      case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, INTERNAL, UNIMPLEMENTED -> false;
      default -> !failure.retryable();
    };
  }

  /** Keeps the result, unless that of a later check is there. A null id leaves the last one. */
  private synchronized ProviderStatus keep(
      long began, @Nullable String keyId, @Nullable QuorumkeepException failure) {
    if (began - lastBeganAtNanos < 0) {
      return last;
    }
    lastBeganAtNanos = began;
    last =
        last.toBuilder()
            .setHealthz(failure == null ? HEALTHY : failure.getMessage())
            .setKeyId(keyId == null ? last.getKeyId() : keyId)
            .build();
    String state = failure == null ? last.getKeyId() : failure.reason();
    if (!state.equals(lastLogged)) {
      lastLogged = state;
      log.accept(
          failure == null
              ? "new seeds are encrypted with " + last.getKeyId()
              : "warning: the key cannot be used: " + last.getHealthz());
    }
    return last;
  }
}
