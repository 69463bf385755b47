// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.checkpoint;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyAttributes;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.OwnKeys;
import io.quorumkeep.node.domain.key.RotationPolicy;
import io.quorumkeep.node.domain.key.UsageBudget;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The two keys that sign checkpoints. They are ordinary keys with versions and a history, but only
 * nodes make them and sign with them: a caller who could do either could forge evidence.
 */
public enum CheckpointKey {
  ED25519("checkpoint-ed25519", KeyAlgorithm.ED25519),
  ML_DSA("checkpoint-ml-dsa", KeyAlgorithm.ML_DSA_65);

  /** Why a caller is refused. */
  public static final Rejection RESERVED =
      new Rejection(
          RejectionReason.KEY_RESERVED,
          "this key signs checkpoints: callers can only read it, verify with it, rotate it to"
              + " generated material, and revoke its earlier versions");

  private static final String NAMESPACE = "quorumkeep-system";

  private final String id;
  private final KeyAlgorithm algorithm;

  CheckpointKey(String id, KeyAlgorithm algorithm) {
    this.id = id;
    this.algorithm = algorithm;
  }

  /** Whether the use of a key is refused to every caller. */
  public static boolean forbids(KeyName name, KeyUseKind use, int featureLevel) {
    return isOne(name, featureLevel)
        && use != KeyUseKind.GET_PUBLIC_KEY
        && use != KeyUseKind.VERIFY;
  }

  /**
   * Whether a change is refused to every caller. None is left that could stop the checkpoints.
   *
   * @param key as it is; null if there is none
   */
  public static boolean forbids(KeyCommand change, @Nullable Key key, int featureLevel) {
    boolean revokesEarlierVersion =
        change instanceof KeyCommand.Revoke
            && key != null
            && change.version() > 0
            && change.version() < key.currentVersion();
    return isOne(change.name(), featureLevel)
        && !OwnKeys.isAllowedRotation(change, featureLevel)
        && !revokesEarlierVersion;
  }

  public static boolean isOne(KeyName name, int featureLevel) {
    return name.namespace().equals(NAMESPACE)
        && Feature.CHECKPOINTS.isEnabledAt(featureLevel)
        && (name.key().equals(ED25519.id) || name.key().equals(ML_DSA.id));
  }

  public static KeyUsages usages() {
    return new KeyUsages(KeyUsages.SIGN | KeyUsages.VERIFY);
  }

  public KeyName keyName() {
    return new KeyName(NAMESPACE, id);
  }

  public KeyAlgorithm algorithm() {
    return algorithm;
  }

  /** Makes the key. It has no end, because signing must not stop by itself. */
  public KeyCommand creation(WrappedMaterial material) {
    KeyAttributes attributes =
        new KeyAttributes(
            UsagePeriods.WITHOUT_END,
            List.of(),
            "the cluster",
            "Signs the checkpoints of the audit trail.",
            /* deletable= */ false,
            /* exportable= */ false,
            /* mirrored= */ false,
            RotationPolicy.MANUAL,
            UsageBudget.SAFE);
    return new KeyCommand.Create(
        keyName(), algorithm, usages(), /* preActive= */ false, null, attributes, material);
  }
}
