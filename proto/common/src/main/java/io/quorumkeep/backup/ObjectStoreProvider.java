// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.util.Optional;

/**
 * Opens remote stores for {@code quorumkeep restore}. The command line provides it as a service, so
 * that the node does not depend on a storage SDK.
 */
public interface ObjectStoreProvider {

  /** The store at a URL, or empty if this provider does not know its scheme. */
  Optional<ObjectStore> open(String url);
}
