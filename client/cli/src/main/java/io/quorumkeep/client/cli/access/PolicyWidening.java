// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.access;

import io.quorumkeep.client.report.AlgorithmFacts;
import io.quorumkeep.v1.FeatureLevelProto;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.NamespacePolicy;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** Computes the smallest change to a namespace policy that allows more key types. */
final class PolicyWidening {
  private static final int DEFAULT_STRENGTH = 128;

  private PolicyWidening() {}

  /** The types that new keys may have. */
  static Set<KeyAlgorithm> allowedBy(NamespacePolicy policy) {
    return types(type ->
        isStrongEnough(type, policy)
            && (policy.getAlgorithmsCount() == 0
                ? !isPkcs1(type)
                : policy.getAlgorithmsList().contains(type)));
  }

  /** A secret has no known strength, so a policy that is stricter than the default must name it. */
  private static boolean isStrongEnough(KeyAlgorithm type, NamespacePolicy policy) {
    return type == KeyAlgorithm.KEY_ALGORITHM_SECRET
        ? policy.getAlgorithmsCount() > 0 || policy.getMinimumStrengthBits() <= DEFAULT_STRENGTH
        : AlgorithmFacts.strengthBits(type) >= policy.getMinimumStrengthBits();
  }

  /**
   * Lowers the minimum strength as far as needed. A policy without an algorithm list gets one only
   * if it needs one: to name a PKCS#1 v1.5 type, or to keep out other weak types.
   *
   * @param featureLevel of the cluster, which refuses a list with later types
   */
  static NamespacePolicy allowing(
      NamespacePolicy policy, Set<KeyAlgorithm> more, IntSupplier featureLevel) {
    int floor =
        more.stream()
            .mapToInt(AlgorithmFacts::strengthBits)
            .filter(bits -> bits > 0)
            .reduce(policy.getMinimumStrengthBits(), Math::min);
    NamespacePolicy.Builder wider = policy.toBuilder().setMinimumStrengthBits(floor);
    Set<KeyAlgorithm> wanted = allowedBy(policy);
    wanted.addAll(more);
    if (allowedBy(wider.build()).equals(wanted)) {
      return wider.build();
    }
    // Plain RSA keys stop signing with PKCS#1 v1.5 unless the list names those types.
    Predicate<KeyAlgorithm> kept;
    if (policy.getAlgorithmsCount() == 0) {
      int level = featureLevel.getAsInt();
      kept = type -> (wanted.contains(type) || isPkcs1(type)) && since(type) <= level;
    } else {
      kept =
          type ->
              policy.getAlgorithmsList().contains(type) && (wanted.contains(type) || isPkcs1(type));
    }
    return wider.clearAlgorithms().addAllAlgorithms(types(kept.or(more::contains))).build();
  }

  private static Set<KeyAlgorithm> types(Predicate<KeyAlgorithm> wanted) {
    Set<KeyAlgorithm> types = EnumSet.allOf(KeyAlgorithm.class);
    types.removeIf(type ->
        type == KeyAlgorithm.KEY_ALGORITHM_UNSPECIFIED
            || type == KeyAlgorithm.UNRECOGNIZED
            || !wanted.test(type));
    return types;
  }

  private static boolean isPkcs1(KeyAlgorithm type) {
    return type.name().endsWith("_PKCS1");
  }

  private static int since(KeyAlgorithm type) {
    return type.getValueDescriptor().getOptions().getExtension(FeatureLevelProto.valueSince);
  }
}
