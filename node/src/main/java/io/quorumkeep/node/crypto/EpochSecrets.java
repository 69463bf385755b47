// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The secrets of the epochs that still exist, by number, off the heap.
 *
 * <p>All key material of an epoch is wrapped under its secret, so removing one here, and in the
 * epoch file of every member, destroys whatever was not moved to a later epoch. The pages are not
 * locked in memory: Java 17 cannot call {@code mlock} without native code, so a host that swaps may
 * write them to disk. Run with swap off.
 *
 * <p>Which epoch is current, and which secret is the right one for it, is in the replicated state.
 *
 * <p>Safe from any thread; lending takes no lock that another borrower holds for long.
 */
public final class EpochSecrets implements AutoCloseable {
  /** The length of a secret, in bytes. */
  public static final int SECRET_BYTES = 32;

  /** How many epochs may exist at once: the epoch file has room for no more. */
  public static final int MAX_EPOCHS = 8;

  /** The first epoch of a cluster. */
  public static final int FIRST = 1;

  /**
   * Stands in place of an epoch's number for a secret with which a new cluster may begin. Nothing
   * is wrapped under it before the log has named it; from then on it is that of {@link #FIRST}.
   */
  public static final int CANDIDATE = 0;

  /** Of each epoch, in {@link KeyMaterialCache}: 2.5 MiB beside the heap. */
  private static final int REMEMBERED_MATERIALS = 1 << 15;

  private static final byte[] FINGERPRINT =
      "quorumkeep epoch fingerprint".getBytes(StandardCharsets.US_ASCII);

  private volatile SortedMap<Integer, Held> secrets = Collections.emptySortedMap();

  /**
   * Adds an epoch's secret and closes {@code secret}. Adding the same again changes nothing.
   *
   * @throws IllegalArgumentException if the epoch is negative or the secret is not 32 bytes
   * @throws IllegalStateException if the epoch has another secret, or there is no room
   */
  public synchronized void add(int epoch, SecretBytes secret) {
    try (secret) {
      if (epoch < CANDIDATE) {
        throw new IllegalArgumentException("epoch " + epoch + " must not be negative");
      }
      if (secret.length() != SECRET_BYTES) {
        throw new IllegalArgumentException(
            "an epoch secret must have " + SECRET_BYTES + " bytes, not " + secret.length());
      }
      if (!secrets.containsKey(epoch)) {
        put(epoch, secret);
      } else if (!secret.<Boolean>lend(given -> isSame(epoch, given))) {
        throw new IllegalStateException("epoch " + epoch + " has a different secret on this node");
      }
    }
  }

  private boolean isSame(int epoch, byte[] given) {
    return lend(epoch, mine -> MessageDigest.isEqual(mine, given));
  }

  /** Zeroizes and drops an epoch's secret; does nothing if there is none. */
  public synchronized void remove(int epoch) {
    Held held = secrets.get(epoch);
    if (held != null) {
      SortedMap<Integer, Held> rest = new TreeMap<>(secrets);
      rest.remove(epoch);
      secrets = rest;
      held.close();
    }
  }

  /** A copy of all secrets; the caller closes it. */
  public EpochSecrets copy() {
    EpochSecrets copy = new EpochSecrets();
    epochs().forEach(epoch -> copy.put(epoch, this, epoch));
    return copy;
  }

  /** Puts a secret of {@code from} in the place of whatever is here for {@code epoch}. */
  public synchronized void put(int epoch, EpochSecrets from, int fromEpoch) {
    SecretBytes copy = SecretBytes.takeOwnership(from.lend(fromEpoch, byte[]::clone));
    if (has(epoch) && copy.<Boolean>lend(given -> isSame(epoch, given))) {
      copy.close();
    } else {
      remove(epoch);
      add(epoch, copy);
    }
  }

  /** Becomes the same as {@code next}. What is in both can be used all the time. */
  public synchronized void become(EpochSecrets next) {
    epochs().stream().filter(epoch -> !next.has(epoch)).forEach(this::remove);
    next.epochs().forEach(epoch -> put(epoch, next, epoch));
  }

  /** The epochs that exist, ascending. */
  public List<Integer> epochs() {
    return List.copyOf(secrets.keySet());
  }

  /** Whether there is a secret of this epoch, be it the right one or not. */
  public boolean has(int epoch) {
    return secrets.containsKey(epoch);
  }

  /**
   * Whether the secret of this epoch is the one with that fingerprint. Asked for each use of a key,
   * so the fingerprint of a secret is derived once.
   *
   * @param fingerprint null if the epoch has no secret: then this is false
   */
  public boolean has(int epoch, String clusterId, @Nullable String fingerprint) {
    Held held = secrets.get(epoch);
    return held != null && held.fingerprint(epoch, clusterId).equals(fingerprint);
  }

  /**
   * A name for an epoch's secret that reveals nothing of it: derived from it under a label of its
   * own, for the cluster and the epoch. 64 hexadecimal digits in lower case. A candidate has that
   * of the first epoch.
   *
   * @param clusterId the cluster's UUID in text form
   * @throws IllegalArgumentException if there is no such epoch
   */
  public String fingerprint(int epoch, String clusterId) {
    return held(epoch).fingerprint(epoch, clusterId);
  }

  /**
   * Lends a copy of an epoch's secret to {@code borrower}, which must not keep it.
   *
   * @throws IllegalArgumentException if there is no such epoch
   */
  public <R> R lend(int epoch, Function<byte[], R> borrower) {
    return held(epoch).secret.lend(borrower);
  }

  /** Zeroizes every secret. */
  @Override
  public synchronized void close() {
    SortedMap<Integer, Held> all = secrets;
    secrets = Collections.emptySortedMap();
    all.values().forEach(Held::close);
  }

  /** Copies an epoch's secret into {@code target}; false if there is none. */
  boolean copyTo(int epoch, byte[] target) {
    Held held = secrets.get(epoch);
    return held != null && held.secret.copyTo(target);
  }

  /** What was opened recently with an epoch's secret; null if there is none. */
  @Nullable KeyMaterialCache memory(int epoch, EntropySource entropy) {
    Held held = secrets.get(epoch);
    return held == null ? null : held.memory(entropy);
  }

  @Override
  public String toString() {
    return "EpochSecrets(epochs " + epochs() + ", redacted)";
  }

  private Held held(int epoch) {
    Held held = secrets.get(epoch);
    if (held == null) {
      throw new IllegalArgumentException("this node holds no secret of epoch " + epoch);
    }
    return held;
  }

  private void put(int epoch, SecretBytes secret) {
    if (secrets.size() == MAX_EPOCHS) {
      throw new IllegalStateException("no more than " + MAX_EPOCHS + " epochs may exist at once");
    }
    SortedMap<Integer, Held> more = new TreeMap<>(secrets);
    more.put(epoch, new Held(OffHeapSecret.take(secret)));
    secrets = more;
  }

  /** A secret; and its fingerprint, and what it opened, once they were asked for. */
  private static final class Held implements AutoCloseable {
    private final OffHeapSecret secret;
    private volatile @Nullable KeyMaterialCache cache;
    private boolean closed;
    private volatile @Nullable Name name;

    private record Name(String clusterId, String fingerprint) {}

    Held(OffHeapSecret secret) {
      this.secret = secret;
    }

    /** Null if the secret was just zeroized. */
    @Nullable KeyMaterialCache memory(EntropySource entropy) {
      KeyMaterialCache known = cache;
      return known == null ? newMemory(entropy) : known;
    }

    private synchronized @Nullable KeyMaterialCache newMemory(EntropySource entropy) {
      if (cache == null && !closed) {
        cache = new KeyMaterialCache(REMEMBERED_MATERIALS, entropy);
      }
      return cache;
    }

    @Override
    public synchronized void close() {
      closed = true;
      secret.close();
      if (cache != null) {
        cache.close();
      }
    }

    /** Empty if the secret was just zeroized. */
    String fingerprint(int epoch, String clusterId) {
      Name known = name;
      if (known == null || !known.clusterId().equals(clusterId)) {
        byte[] copy = new byte[SECRET_BYTES];
        try {
          if (!secret.copyTo(copy)) {
            return "";
          }
          known = new Name(clusterId, derive(copy, Math.max(epoch, FIRST), clusterId));
          name = known;
        } finally {
          Arrays.fill(copy, (byte) 0);
        }
      }
      return known.fingerprint();
    }

    private static String derive(byte[] secret, int epoch, String clusterId) {
      byte[] context = (clusterId + " " + epoch).getBytes(StandardCharsets.US_ASCII);
      return HexFormat.of()
          .formatHex(CounterKdf.derive(secret, FINGERPRINT, context, SECRET_BYTES));
    }
  }
}
