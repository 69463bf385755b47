// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store.rocksdb;

import io.quorumkeep.node.state.store.StoreException;
import io.quorumkeep.raft.ReplicaFaultException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** Checks single files of a database against the checksums inside them, without opening it. */
final class FileVerifier {
  private FileVerifier() {}

  /** Checks a table or a complete manifest. Other files have no checksums, and pass. */
  static void verify(Path file) {
    if (isTable(file)) {
      verifyTable(file);
    } else if (isManifest(file)) {
      ManifestValidator.checkPrefix(file, size(file));
    }
  }

  static boolean isTable(Path file) {
    return file.toString().endsWith(".sst");
  }

  static boolean isManifest(Path file) {
    return ManifestValidator.NAME.matcher(file.getFileName().toString()).matches();
  }

  /** Names the damaged tables of a database that does not open. RocksDB may blame the manifest. */
  static List<String> damagedTables(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(FileVerifier::isTable)
          .filter(FileVerifier::isDamaged)
          .map(file -> file.getFileName().toString())
          .sorted()
          .toList();
    } catch (IOException e) {
      throw RocksFailures.during("list " + directory, e);
    }
  }

  /** The size of a file that must exist. */
  static long size(Path file) {
    try {
      return Files.size(file);
    } catch (NoSuchFileException e) {
      throw RocksFailures.damaged(file + " is missing", e);
    } catch (IOException e) {
      throw RocksFailures.during("read " + file, e);
    }
  }

  private static boolean isDamaged(Path file) {
    try {
      verifyTable(file);
      return false;
    } catch (StoreException e) {
      return ReplicaFaultException.find(e) != null;
    }
  }

  /** The table format is pinned, so a footer that names another one is damaged too. */
  private static void verifyTable(Path file) {
    try (Options options = new Options();
        SstFileReader reader = new SstFileReader(options)) {
      reader.open(file.toString());
      reader.verifyChecksum();
    } catch (RocksDBException e) {
      throw RocksFailures.isIoError(e)
          ? RocksFailures.during("read " + file, e)
          : RocksFailures.damaged(file + " is damaged: " + e.getMessage(), e);
    }
  }
}
