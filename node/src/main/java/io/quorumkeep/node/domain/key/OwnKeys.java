// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.common.Feature;

/** The rule that all keys of the cluster itself share: only the cluster chooses their material. */
public final class OwnKeys {
  private OwnKeys() {}

  /** Whether a change is a rotation that any such key allows. */
  public static boolean isAllowedRotation(KeyCommand change, int featureLevel) {
    return change instanceof KeyCommand.Rotate rotate
        && (!Feature.GENERATED_OWN_KEYS.isEnabledAt(featureLevel)
            || (!rotate.imported() && rotate.next().attributes().isEmpty()));
  }
}
