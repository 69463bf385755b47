// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.credential;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyAttributes;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.OwnKeys;
import io.quorumkeep.node.domain.key.RotationPolicy;
import io.quorumkeep.node.domain.key.UsageBudget;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The key from which the secrets of all credentials are derived. It is an ordinary key, so epochs,
 * erasures, seals and backups treat it as any other. But no caller may use it.
 */
public final class CredentialKey {
  public static final KeyName NAME = new KeyName("quorumkeep-system", "credential-secrets");
  public static final KeyAlgorithm ALGORITHM = KeyAlgorithm.HMAC_SHA256;
  public static final KeyUsages USAGES = new KeyUsages(KeyUsages.DERIVE_KEY);

  /** Why a caller is refused. */
  public static final Rejection RESERVED =
      new Rejection(
          RejectionReason.KEY_RESERVED,
          "credential secrets are derived from this key: callers can only read it, and rotate it"
              + " to generated material");

  /** Why no secret is issued if somebody took the name at a lower feature level. */
  public static final Rejection TAKEN =
      new Rejection(
          RejectionReason.KEY_RESERVED,
          "credentials need the key name "
              + NAME
              + ", but a caller has already created a key with that name");

  /** No principal has this name. */
  private static final String CREATOR = "the cluster";

  private CredentialKey() {}

  /** Whether a key of this name was made by a caller, who may know its material. */
  public static boolean isTaken(@Nullable Key key) {
    return key != null && !key.creator().equals(CREATOR);
  }

  /**
   * Whether a name means this key, whose every use is refused.
   *
   * @param key the key of that name; null if there is none
   */
  public static boolean isIt(KeyName name, @Nullable Key key, int featureLevel) {
    return name.equals(NAME) && Feature.CREDENTIALS.isEnabledAt(featureLevel) && !isTaken(key);
  }

  /** Whether a change is refused to every caller. */
  public static boolean forbids(KeyCommand change, @Nullable Key key, int featureLevel) {
    return isIt(change.name(), key, featureLevel)
        && !OwnKeys.isAllowedRotation(change, featureLevel);
  }

  /** Makes the key. It has no end, because each credential has its own. */
  public static List<KeyEvent> creation(WrappedMaterial material, Instant now) {
    KeyAttributes attributes =
        new KeyAttributes(
            UsagePeriods.WITHOUT_END,
            List.of(),
            CREATOR,
            "The secrets of credentials are derived from it.",
            /* deletable= */ false,
            /* exportable= */ false,
            /* mirrored= */ false,
            RotationPolicy.MANUAL,
            UsageBudget.SAFE);
    return List.of(
        new KeyEvent.Created(NAME, now, ALGORITHM, USAGES, CREATOR, null, attributes, material),
        new KeyEvent.Activated(NAME, now, UsagePeriods.WITHOUT_END, null));
  }
}
