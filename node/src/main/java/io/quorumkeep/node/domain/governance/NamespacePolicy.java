// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.governance;

import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.Resource;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.lease.Lease;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What holds for all keys of a namespace.
 *
 * @param algorithms what new keys may be, in the order of the enum, each once; empty for all that
 *     are not legacy
 * @param minimumStrengthBits the least security strength of new keys, 112 to 256
 * @param approvals how many others must approve of an operation, 0 to 5; {@link #DEFAULT_APPROVALS}
 *     where it says nothing
 * @param proposalLifetime the longest that a proposal lives, 5 minutes to 30 days
 * @param maxLease the longest lease on a data key; null for {@link #DEFAULT_MAX_LEASE}
 * @param maxKeys how many keys that are not destroyed the namespace may have; 0 for no limit
 * @param managedBy the tool that manages it, or empty
 */
public record NamespacePolicy(
    List<KeyAlgorithm> algorithms,
    int minimumStrengthBits,
    SortedMap<GuardedOperation, Integer> approvals,
    Duration proposalLifetime,
    @Nullable Duration maxLease,
    int maxKeys,
    String managedBy)
    implements Resource {
  /**
   * The highest quota. Each node counts the keys of a namespace that has one, once after its start.
   */
  public static final int HIGHEST_MAX_KEYS = 100_000;

  /** Approvals needed where no policy says anything: two persons, so safe by default. */
  public static final int DEFAULT_APPROVALS = 1;

  /** The most approvals that a policy may ask for. */
  public static final int MAX_APPROVALS = 5;

  /** How long a proposal lives where no policy says anything. */
  public static final Duration DEFAULT_LIFETIME = Duration.ofHours(24);

  public static final Duration MIN_LIFETIME = Duration.ofMinutes(5);
  public static final Duration MAX_LIFETIME = Duration.ofDays(30);

  public static final Duration DEFAULT_MAX_LEASE = Duration.ofMinutes(5);

  /** What holds in a namespace that was given no policy, and outside of all namespaces. */
  public static final NamespacePolicy DEFAULT =
      new NamespacePolicy(
          List.of(), SecurityStrength.DEFAULT_BITS, Collections.emptySortedMap(), DEFAULT_LIFETIME);

  public NamespacePolicy {
    algorithms =
        algorithms.isEmpty() ? List.of() : List.copyOf(EnumSet.copyOf(List.copyOf(algorithms)));
    approvals = Collections.unmodifiableSortedMap(new TreeMap<>(approvals));
    if (minimumStrengthBits < SecurityStrength.FLOOR_BITS
        || minimumStrengthBits > SecurityStrength.MAX_BITS) {
      throw new IllegalArgumentException(
          "the minimum strength must be "
              + SecurityStrength.FLOOR_BITS
              + " to "
              + SecurityStrength.MAX_BITS
              + " bits");
    }
    approvals.forEach(NamespacePolicy::check);
    if (!isLifetime(proposalLifetime)) {
      throw new IllegalArgumentException("a proposal's lifetime must be 5 minutes to 30 days");
    }
    if (maxLease != null) {
      Lease.checkDuration(maxLease);
    }
    if (maxKeys < 0 || maxKeys > HIGHEST_MAX_KEYS) {
      throw new IllegalArgumentException("max_keys must be from 0 to " + HIGHEST_MAX_KEYS);
    }
  }

  /** A policy without a manager. */
  public NamespacePolicy(
      List<KeyAlgorithm> algorithms,
      int minimumStrengthBits,
      SortedMap<GuardedOperation, Integer> approvals,
      Duration proposalLifetime,
      @Nullable Duration maxLease,
      int maxKeys) {
    this(algorithms, minimumStrengthBits, approvals, proposalLifetime, maxLease, maxKeys, "");
  }

  /** A policy with the default for leases, and without a quota. */
  public NamespacePolicy(
      List<KeyAlgorithm> algorithms,
      int minimumStrengthBits,
      SortedMap<GuardedOperation, Integer> approvals,
      Duration proposalLifetime) {
    this(algorithms, minimumStrengthBits, approvals, proposalLifetime, null, 0, "");
  }

  private static void check(GuardedOperation operation, int count) {
    if (!operation.isInNamespace()) {
      throw new IllegalArgumentException(operation + " does not apply to a namespace");
    }
    if (count < 0 || count > MAX_APPROVALS) {
      throw new IllegalArgumentException(operation + " needs 0 to " + MAX_APPROVALS + " approvals");
    }
  }

  static boolean isLifetime(Duration lifetime) {
    return lifetime.compareTo(MIN_LIFETIME) >= 0 && lifetime.compareTo(MAX_LIFETIME) <= 0;
  }

  /** How many others must approve of the operation. */
  public int approvalsFor(GuardedOperation operation) {
    return approvals.getOrDefault(operation, DEFAULT_APPROVALS);
  }

  /** The lease that a caller gets who asks for {@code wanted}. */
  public Duration leaseFor(Duration wanted) {
    return wanted.compareTo(longestLease()) < 0 ? wanted : longestLease();
  }

  private Duration longestLease() {
    return maxLease == null ? DEFAULT_MAX_LEASE : maxLease;
  }

  /**
   * Whether {@code next} asks for less than this does in any point: fewer approvals, less strength,
   * longer leases, more keys, or an algorithm that is not allowed now. How long proposals live is
   * no such point.
   */
  public boolean isLoweredBy(NamespacePolicy next) {
    if (next.minimumStrengthBits < minimumStrengthBits
        || (next.takesSecrets() && !takesSecrets())
        || next.longestLease().compareTo(longestLease()) > 0
        || (maxKeys != 0 && (next.maxKeys == 0 || next.maxKeys > maxKeys))) {
      return true;
    }
    for (GuardedOperation operation : GuardedOperation.values()) {
      if (next.approvalsFor(operation) < approvalsFor(operation)) {
        return true;
      }
    }
    for (KeyAlgorithm algorithm : KeyAlgorithm.values()) {
      if (next.allows(algorithm) && !allows(algorithm)) {
        return true;
      }
    }
    // A list that names all there are today still keeps out those of tomorrow.
    return next.algorithms.isEmpty() && !algorithms.isEmpty();
  }

  /** How many others must approve replacing this policy with {@code next}. */
  public int approvalsToBecome(NamespacePolicy next) {
    return isLoweredBy(next) ? approvalsFor(GuardedOperation.SET_NAMESPACE_POLICY) : 0;
  }

  /** Their strength is unknown, so a policy that is stricter than the default must name them. */
  private boolean takesSecrets() {
    return algorithms.isEmpty()
        ? minimumStrengthBits <= SecurityStrength.DEFAULT_BITS
        : algorithms.contains(KeyAlgorithm.SECRET);
  }

  private boolean allows(KeyAlgorithm algorithm) {
    return algorithms.isEmpty() ? !algorithm.isLegacy() : algorithms.contains(algorithm);
  }

  /**
   * Why a key may not sign with PKCS#1 v1.5, or null if it may. Only a list of algorithms forbids.
   */
  public @Nullable Rejection pkcs1Refusal(String namespace, KeyAlgorithm algorithm) {
    KeyAlgorithm legacy = algorithm.withPkcs1();
    return legacy == null || algorithms.isEmpty() || allows(legacy)
        ? null
        : refusal(namespace, legacy);
  }

  /**
   * Why there can be no new key of this algorithm, or null if there can. The words are only for the
   * caller: the state and the audit record keep just the reason.
   */
  public @Nullable Rejection refusal(String namespace, KeyAlgorithm algorithm) {
    boolean isSecret = algorithm == KeyAlgorithm.SECRET;
    if (isSecret ? !takesSecrets() : !allows(algorithm)) {
      return new Rejection(
          RejectionReason.ALGORITHM_FORBIDDEN,
          "the namespace policy does not allow " + algorithm + advice(namespace, algorithm));
    }
    int strength = algorithm.strengthBits();
    return isSecret || strength >= minimumStrengthBits
        ? null
        : new Rejection(
            RejectionReason.STRENGTH_TOO_LOW,
            algorithm
                + " has a strength of "
                + strength
                + " bits, but the namespace requires "
                + minimumStrengthBits
                + advice(namespace, algorithm));
  }

  /** Why there is no room for another key, or null if there is. Counts only if there is a quota. */
  public @Nullable Rejection quotaRefusal(IntSupplier keys) {
    return maxKeys == 0 || keys.getAsInt() < maxKeys
        ? null
        : new Rejection(
            RejectionReason.TOO_MANY_KEYS,
            "the namespace has reached its quota of " + maxKeys + " keys");
  }

  private static String advice(String namespace, KeyAlgorithm algorithm) {
    return "; to allow it, run: quorumkeep namespace policy allow " + namespace + " " + algorithm;
  }
}
