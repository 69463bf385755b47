// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import io.quorumkeep.backup.azure.AzureStoreProvider;
import io.quorumkeep.backup.gcs.GcsStoreProvider;
import io.quorumkeep.backup.s3.S3StoreProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Opens the stores of one cloud. */
public interface ObjectStoreProvider {

  /** The forms of a backup location, for help and errors. */
  String FORMS =
      "a directory, s3://BUCKET/PREFIX, gs://BUCKET/PREFIX or"
          + " https://ACCOUNT.blob.core.windows.net/CONTAINER/PREFIX";

  /** Asks all providers. Throws {@link IllegalArgumentException} for a wrong URL or setting. */
  static Optional<ObjectStore> find(String url) {
    for (ObjectStoreProvider provider :
        List.of(new S3StoreProvider(), new GcsStoreProvider(), new AzureStoreProvider())) {
      Optional<ObjectStore> store = provider.open(url);
      if (store.isPresent()) {
        return store;
      }
    }
    return Optional.empty();
  }

  /**
   * Opens a bucket or a directory.
   *
   * @throws IllegalArgumentException for a wrong setting, or for a name that only resembles a URL
   */
  static ObjectStore at(String name, Function<String, Path> paths) {
    // A URL that has lost a slash or its scheme would otherwise become a directory on the local
    // disk.
    if (!name.matches(
        "(?is)\\s*[a-z][a-z0-9+.-]*:/.*|arn:.*|[a-z0-9][\\w.-]*\\.(windows\\.net|azure\\.net"
            + "|usgovcloudapi\\.net|chinacloudapi\\.cn|amazonaws\\.com(\\.cn)?"
            + "|googleapis\\.com)([:/].*)?")) {
      return new DirectoryFolder(paths.apply(name));
    }
    return find(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "a backup location is "
                    + FORMS
                    + ", and other URLs are not supported. For"
                    + " a local directory with such a name,"
                    + " begin it with ./"));
  }

  /** The store at a URL, or empty if this provider does not know its scheme. */
  Optional<ObjectStore> open(String url);
}
