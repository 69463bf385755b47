// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.erasure;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import org.jspecify.annotations.Nullable;

/** The material of versions, as it is now. */
@FunctionalInterface
public interface VersionMaterialLookup {
  /** The material of a version, or else the DEK of its escrow copy; null if there is none. */
  @Nullable WrappedMaterial materialOf(KeyName name, int version, boolean escrow);
}
