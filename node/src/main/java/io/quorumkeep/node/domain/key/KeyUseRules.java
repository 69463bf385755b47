// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the use of a key against its attributes, and the state and the dates of a version. Who
 * may ask is evaluated before.
 *
 * <p>A version protects only while it is ACTIVE, and by default only the current one does. A
 * version processes while it is ACTIVE or DEACTIVATED, and COMPROMISED with the right to it.
 * SUSPENDED, PRE_ACTIVE and DESTROYED allow nothing, and neither does what is to be destroyed:
 * whoever needs it still shall notice while that can be cancelled. The attributes of a version may
 * restrict it further: see {@link KmipLifecycle}.
 */
public final class KeyUseRules {
  public static final Rejection NOT_IMPORTED =
      new Rejection(
          RejectionReason.KEY_STATE_FORBIDS,
          "the key is external, and no material has been imported for this version");

  private static final Rejection KEY_NOT_FOUND =
      new Rejection(RejectionReason.KEY_NOT_FOUND, "no key has this name");
  private static final Rejection VERSION_NOT_FOUND =
      new Rejection(RejectionReason.KEY_VERSION_NOT_FOUND, "the key has no such version");
  private static final Rejection NOT_EXPORTABLE =
      new Rejection(RejectionReason.KEY_NOT_EXPORTABLE, "the key is not exportable");
  public static final Rejection USAGE_FORBIDS =
      new Rejection(
          RejectionReason.KEY_USAGE_FORBIDS, "the key's usages do not allow this operation");
  private static final Rejection TO_BE_DESTROYED =
      new Rejection(
          RejectionReason.DESTRUCTION_SCHEDULED,
          "it is scheduled for destruction, which can still be canceled");

  private KeyUseRules() {}

  /**
   * Returns why the version may not be used, or null if it may.
   *
   * @param key the key, or null if there is none
   * @param version the version asked for, or the current one if none was named
   * @param kind what the version is to be used for
   * @param mayUseCompromised whether the caller holds the right to compromised versions
   * @param now log time
   */
  public static @Nullable Rejection check(
      @Nullable Key key,
      @Nullable KeyVersion version,
      KeyUseKind kind,
      boolean mayUseCompromised,
      Instant now) {
    Rejection rejection = checkWithoutAttributes(key, version, kind, mayUseCompromised, now);
    return rejection != null || key == null || version == null || version.attributes().isEmpty()
        ? rejection
        : KmipLifecycle.refusal(key.algorithm(), version.attributes(), kind, now);
  }

  /** As {@link #check} before {@link Feature#KMIP_LIFECYCLE}. */
  public static @Nullable Rejection checkWithoutAttributes(
      @Nullable Key key,
      @Nullable KeyVersion version,
      KeyUseKind kind,
      boolean mayUseCompromised,
      Instant now) {
    if (key == null) {
      return KEY_NOT_FOUND;
    }
    if (version == null) {
      return VERSION_NOT_FOUND;
    }
    if (kind.releases() && !key.attributes().exportable()) {
      return NOT_EXPORTABLE;
    }
    if (!kind.isAmong(key.usages())) {
      return USAGE_FORBIDS;
    }
    if (key.usages().has(KeyTrait.EXTERNAL) && !version.imported()) {
      return NOT_IMPORTED;
    }
    int minimum = key.attributes().versionLimits().minimum(kind.protects());
    if (version.number() < minimum) {
      return new Rejection(
          RejectionReason.KEY_STATE_FORBIDS,
          "version "
              + version.number()
              + " is too old: the key's minimum version for this is "
              + minimum);
    }
    if (key.schedule().destruction() != null || version.destruction() != null) {
      return TO_BE_DESTROYED;
    }
    KeyState state = version.state().orStricter(key.state());
    Cryptoperiod period = version.cryptoperiod();
    if (period == null || !stateAllows(state, kind.protects(), mayUseCompromised)) {
      return new Rejection(
          RejectionReason.KEY_STATE_FORBIDS,
          (kind.protects() ? "current version is " : "version is ")
              + state
              + " and cannot be used");
    }
    if (kind.protects() ? !period.allowsProtectionAt(now) : !period.allowsProcessingAt(now)) {
      return new Rejection(
          RejectionReason.OUTSIDE_CRYPTOPERIOD, outside(period, kind.protects(), now));
    }
    return null;
  }

  private static String outside(Cryptoperiod period, boolean protects, Instant now) {
    if (now.isBefore(period.activation())) {
      return "the cryptoperiod begins " + period.activation();
    }
    return protects
        ? "the originator-usage period ended " + period.protectStop()
        : "the recipient-usage period ended " + period.deactivation();
  }

  private static boolean stateAllows(KeyState state, boolean protects, boolean compromisedToo) {
    return switch (state) {
      case ACTIVE -> true;
      case DEACTIVATED -> !protects;
      case COMPROMISED -> !protects && compromisedToo;
      case PRE_ACTIVE, SUSPENDED, DESTROYED -> false;
    };
  }

  /**
   * Refuses a caller who wants another version than the current one to protect its data.
   *
   * @param expected 0 for whichever is current
   */
  public static @Nullable Rejection unlessCurrent(int expected, int current) {
    return expected == 0 || expected == current
        ? null
        : new Rejection(
            RejectionReason.INVALID_ARGUMENT,
            "\"key_version\" must be 0 or " + current + ": only the latest version protects data");
  }
}
