// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Opens the stores of one cloud. The command line provides it as a service, so that the node does
 * not depend on a storage SDK.
 */
public interface ObjectStoreProvider {

  /** The forms of a backup location, for help and errors. */
  String FORMS =
      "a directory, s3://BUCKET/PREFIX, gs://BUCKET/PREFIX or"
          + " https://ACCOUNT.blob.core.windows.net/CONTAINER/PREFIX";

  /** Asks all providers. Throws {@link IllegalArgumentException} for a wrong URL or setting. */
  static Optional<ObjectStore> find(String url) {
    for (ObjectStoreProvider provider : ServiceLoader.load(ObjectStoreProvider.class)) {
      Optional<ObjectStore> store = provider.open(url);
      if (store.isPresent()) {
        return store;
      }
    }
    return Optional.empty();
  }

  /** The store at a URL, or empty if this provider does not know its scheme. */
  Optional<ObjectStore> open(String url);
}
