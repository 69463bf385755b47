// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.rocksdb.RocksKeyValueStore;
import io.quorumkeep.node.state.store.rocksdb.RocksTuning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stores in a private temporary directory. Close them before this, which deletes it. */
final class ScratchStores implements AutoCloseable {
  private final Path directory;
  private int opened;

  ScratchStores(Path parent) throws IOException {
    this.directory = Files.createTempDirectory(parent, "quorumkeep-scratch-");
  }

  KeyValueStore open() {
    return RocksKeyValueStore.open(directory.resolve("store-" + ++opened), RocksTuning.DEFAULT);
  }

  @Override
  public void close() {
    SuccessorDataDirectory.delete(directory);
  }
}
