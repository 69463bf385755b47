// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates and uses the generations of one binding. An opened key is wiped after a few milliseconds,
 * so its use needs a lease, and a revocation reaches it.
 */
final class ColumnKey {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int MAX_KNOWN = 10_000;

  /** Long enough for the rows of one result, and short beside the second of a revocation. */
  private static final long REUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final Executor WIPER =
      CompletableFuture.delayedExecutor(REUSE_NANOS, TimeUnit.NANOSECONDS, Runnable::run);

  private final String binding;
  private final Supplier<Envelopes> envelopes;

  /** Only for decrypting, where a wrong generation fails to authenticate. */
  private final Map<String, Generation> known = new ConcurrentHashMap<>();

  private volatile long nextRewrapNanos = System.nanoTime();

  /** Guarded by itself. */
  private final Map<Generation, Recent<byte[]>> opened = new HashMap<>();

  private volatile @Nullable Recent<String> protecting;

  private record Recent<T>(T value, long nanos) {
    boolean isFresh() {
      return System.nanoTime() - nanos < REUSE_NANOS;
    }
  }

  ColumnKey(String binding, Supplier<Envelopes> envelopes) {
    this.binding = binding;
    this.envelopes = envelopes;
  }

  String binding() {
    return binding;
  }

  @Nullable Generation known(String id) {
    return known.get(id);
  }

  void remember(Generation generation) {
    if (known.size() >= MAX_KNOWN) {
      known.clear();
    }
    known.put(generation.id(), generation);
  }

  boolean mayTryRewrap() {
    return System.nanoTime() - nextRewrapNanos >= 0;
  }

  /** An application may lack the privilege to update the key table. */
  void postponeRewrap() {
    nextRewrapNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
  }

  Generation generate() {
    byte[] key = new byte[DeterministicCipher.KEY_BYTES];
    RANDOM.nextBytes(key);
    return wrapAndWipe(Generation.newId(RANDOM), /* isRewrapped= */ false, key);
  }

  /** Wraps each generation under the current version, unless it is already. */
  KeyRing rewrap(KeyRing ring, String current) {
    return new KeyRing(
        ring.phase(),
        ring.generations().stream()
            .map(each -> each.version().equals(current) ? each : rewrap(each))
            .toList());
  }

  /**
   * Release 0.4 must still read its generation after a rotation, but it follows to no other key.
   */
  private Generation rewrap(Generation generation) {
    boolean staysLegacy =
        generation.label().isEmpty()
            && generation.version().startsWith(envelopes.get().writer().key() + "/");
    return wrapAndWipe(generation.id(), !staysLegacy, open(generation));
  }

  byte[] encrypt(Generation generation, byte[] value) {
    byte[] key = open(generation);
    try {
      return generation.encrypt(key, value);
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  /** Null if the ciphertext is not authentic. */
  byte @Nullable [] decrypt(Generation generation, byte[] ciphertext) {
    byte[] key = open(generation);
    try {
      return generation.decrypt(key, ciphertext);
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  /** It fails without a lease to encrypt. */
  String protectingVersion() {
    Recent<String> last = protecting;
    if (last == null || !last.isFresh()) {
      last = new Recent<>(envelopes.get().protectingVersion(), System.nanoTime());
      protecting = last;
    }
    return last.value();
  }

  /** Returns a copy, which the caller wipes. */
  private byte[] open(Generation generation) {
    synchronized (opened) {
      Recent<byte[]> recent = opened.get(generation);
      if (recent != null && recent.isFresh()) {
        return recent.value().clone();
      }
    }
    byte[] key = envelopes.get().decrypt(generation.wrapped(), associatedData(generation));
    Recent<byte[]> kept = new Recent<>(key.clone(), System.nanoTime());
    synchronized (opened) {
      opened.put(generation, kept);
    }
    WIPER.execute(() -> {
      synchronized (opened) {
        opened.remove(generation, kept);
        Arrays.fill(kept.value(), (byte) 0);
      }
    });
    return key;
  }

  private Generation wrapAndWipe(String id, boolean isRewrapped, byte[] key) {
    try {
      // It gets a data key of its own, so that the data key of a row does not open it.
      byte[] envelope =
          envelopes
              .get()
              .writer()
              .withMaxMessages(1)
              .encrypt(key, associatedData(new Generation(id, isRewrapped, "")));
      return new Generation(id, isRewrapped, Base64.getEncoder().encodeToString(envelope));
    } finally {
      Arrays.fill(key, (byte) 0);
    }
  }

  /** No attribute can have this binding, so no column can be made to show the key. */
  private byte[] associatedData(Generation generation) {
    return ("\0" + generation.label() + "column key " + binding).getBytes(UTF_8);
  }
}
