// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store.rocksdb;

import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges small files that lie side by side.
 *
 * <p>RocksDB merges only files whose keys overlap. A table that grows at its end, such as that of
 * the events, would keep one open file for every flush in the life of a node.
 */
final class SmallFileCompactor {
  private static final Logger LOG = LoggerFactory.getLogger(SmallFileCompactor.class);
  private static final long SMALL_BYTES = 4L << 20;
  private static final int FEWEST_FILES = 4;

  /** One merge takes no more than this. The next one goes on with the rest. */
  private static final long MOST_BYTES = 64L << 20;

  private static final int MOST_FILES = 256;

  private SmallFileCompactor() {}

  /** Does one merge at most in each level of each table. Writers go on meanwhile. */
  static void merge(RocksDatabase database) throws RocksDBException {
    for (ColumnFamilyHandle family : database.allFamilies()) {
      for (LevelMetaData level : database.db().getColumnFamilyMetaData(family).levels()) {
        List<String> run = firstRun(level.files());
        // RocksDB empties level 0 by itself.
        if (level.level() > 0 && run.size() >= FEWEST_FILES) {
          merge(database.db(), family, run, level.level());
        }
      }
    }
  }

  private static void merge(RocksDB db, ColumnFamilyHandle family, List<String> files, int level)
      throws RocksDBException {
    try (CompactionOptions options = new CompactionOptions()) {
      db.compactFiles(options, family, files, level, 0, null);
    } catch (RocksDBException e) {
      Status.Code code = e.getStatus() == null ? Status.Code.Undefined : e.getStatus().getCode();
      if (code != Status.Code.Aborted && code != Status.Code.InvalidArgument) {
        throw e;
      }
      LOG.debug("RocksDB is already compacting one of these files; the next merge retries", e);
    }
  }

  /** The first small neighbors that are enough for a merge; fewer if there are none. */
  private static List<String> firstRun(List<SstFileMetaData> files) {
    List<String> run = new ArrayList<>();
    long bytes = 0;
    for (SstFileMetaData file : files) {
      boolean fits = run.size() < MOST_FILES && bytes + file.size() <= MOST_BYTES;
      if (fits && file.size() < SMALL_BYTES && !file.beingCompacted()) {
        run.add(file.fileName());
        bytes += file.size();
      } else if (run.size() >= FEWEST_FILES) {
        break;
      } else {
        run.clear();
        bytes = 0;
      }
    }
    return run;
  }
}
