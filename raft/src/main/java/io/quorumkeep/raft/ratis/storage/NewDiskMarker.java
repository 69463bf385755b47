// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.storage.DurableDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An empty file whose name says whether a member may vote. It is {@code new-disk} until the member
 * has caught up, and is then renamed to {@code no-vote-through-TERM}. One atomic step thus allows
 * votes, and rules out those of the old disk's terms.
 */
public record NewDiskMarker(Path directory) {
  private static final String PREFIX = "no-vote-through-";
  private static final Pattern NAME = Pattern.compile(PREFIX + "\\d{1,18}");

  public boolean exists() {
    return Files.exists(path());
  }

  public void create() throws IOException {
    Files.write(path(), new byte[0]);
    Fsync.forceWithName(path());
  }

  /** The last term in which an earlier disk may have voted; 0 if there is none. */
  public long forgottenTerm() throws IOException {
    return terms().stream().reduce(0L, Math::max);
  }

  /** Durably allows votes after this term. */
  public void release(long forgottenTerm) throws IOException {
    // An earlier attempt may have failed after the rename.
    create();
    Files.move(path(), directory.resolve(PREFIX + forgottenTerm), StandardCopyOption.ATOMIC_MOVE);
    for (long term : terms()) {
      if (term < forgottenTerm || term == 0) {
        Files.delete(directory.resolve(PREFIX + term));
      }
    }
    DurableDirectories.force(directory);
  }

  private List<Long> terms() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(NAME.asMatchPredicate())
          .map(name -> Long.valueOf(name.substring(PREFIX.length())))
          .toList();
    }
  }

  private Path path() {
    return directory.resolve("new-disk");
  }
}
