// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

/** The rule that all keys of the cluster itself share: only the cluster chooses their material. */
public final class OwnKeys {
  /** Below this feature level, a rotation could bring its own material and attributes. */
  private static final int GENERATED_ONLY_SINCE = 16;

  private OwnKeys() {}

  /** Whether a change is a rotation that any such key allows. */
  public static boolean isAllowedRotation(KeyCommand change, int featureLevel) {
    return change instanceof KeyCommand.Rotate rotate
        && (featureLevel < GENERATED_ONLY_SINCE
            || (!rotate.imported() && rotate.next().attributes().isEmpty()));
  }
}
