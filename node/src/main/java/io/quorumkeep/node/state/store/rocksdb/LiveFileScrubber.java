// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store.rocksdb;

import io.quorumkeep.node.state.store.StoreException;
import io.quorumkeep.raft.ReplicaFaultException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Reads the files of an open database once. It holds no lock meanwhile, so a compaction or a
 * restore may delete a file. A failure counts only if the file is still in use afterward.
 */
record LiveFileScrubber(RocksDatabase database) {
  /** An unreadable file fails the pass, but only after the others were read. */
  void run(LongConsumer pace) {
    LiveFiles live = liveFiles();
    StoreException unreadable = null;
    for (Path file : live.paths()) {
      try {
        pace.accept(verify(file, live.manifestBytes()));
      } catch (StoreException e) {
        if (liveFiles().paths().contains(file)) {
          if (ReplicaFaultException.find(e) != null) {
            throw e;
          }
          unreadable = e;
        }
      }
    }
    if (unreadable != null) {
      throw unreadable;
    }
  }

  /** Returns the number of bytes read. */
  private long verify(Path file, long manifestBytes) {
    if (FileVerifier.isManifest(file)) {
      ManifestValidator.current(database.directory());
      ManifestValidator.checkPrefix(file, manifestBytes);
      return manifestBytes;
    }
    long size = FileVerifier.size(file);
    FileVerifier.verify(file);
    return size;
  }

  private LiveFiles liveFiles() {
    if (!database.enter()) {
      return new LiveFiles(List.of(), 0);
    }
    try {
      RocksDB.LiveFiles live = database.db().getLiveFiles(/* flushMemtable= */ false);
      return new LiveFiles(
          live.files.stream()
              .map(name -> Path.of(database.directory().toString(), name))
              .filter(file -> FileVerifier.isTable(file) || FileVerifier.isManifest(file))
              .toList(),
          live.manifestFileSize);
    } catch (RocksDBException e) {
      throw RocksFailures.during("list the files of " + database.directory(), e);
    } finally {
      database.leave();
    }
  }

  private record LiveFiles(List<Path> paths, long manifestBytes) {}
}
