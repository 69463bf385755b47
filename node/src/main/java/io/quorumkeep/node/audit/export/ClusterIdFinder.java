// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import io.quorumkeep.audit.Checkpoint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Finds the id of the cluster that wrote records or checkpoints. It verifies nothing, so that a
 * torn or damaged trail counts too.
 */
public final class ClusterIdFinder {
  private static final String ID = "([A-Za-z0-9][A-Za-z0-9._-]{0,127})";
  private static final Pattern RECORD =
      Pattern.compile("\"chain_uid\": ?\"" + ID + "/audit/\\d+\"");
  private static final Pattern CHECKPOINT =
      Pattern.compile("^" + Pattern.quote(Checkpoint.originOf("")) + ID + "\n", Pattern.MULTILINE);
  private static final int WINDOW_BYTES = 4 << 20;

  private ClusterIdFinder() {}

  /** Of the last audit record in a text; empty if it has none. */
  public static Optional<String> ofRecord(String text) {
    return last(RECORD, text);
  }

  /** Of the last checkpoint in a text; empty if it has none. */
  public static Optional<String> ofCheckpoint(String text) {
    return last(CHECKPOINT, text);
  }

  /** Of an audit file or, if that has no record, of the files that ended before it. */
  public static Optional<String> ofAuditFile(Path file) throws IOException {
    List<Path> files = new ArrayList<>();
    if (!Files.notExists(file.toAbsolutePath().getParent())) {
      files.addAll(RotatedFiles.oldestFirst(file));
    }
    files.add(file);
    return ofNewest(files, ClusterIdFinder::ofRecord);
  }

  /** Of a checkpoint file or, if that has no checkpoint, of the one before it. */
  public static Optional<String> ofCheckpointFile(Path file) throws IOException {
    return ofNewest(List.of(CheckpointFileSink.before(file), file), ClusterIdFinder::ofCheckpoint);
  }

  private static Optional<String> ofNewest(
      List<Path> oldestFirst, Function<String, Optional<String>> owner) throws IOException {
    Optional<String> found = Optional.empty();
    for (int i = oldestFirst.size() - 1; i >= 0 && found.isEmpty(); i--) {
      found = owner.apply(end(oldestFirst.get(i)));
    }
    return found;
  }

  private static String end(Path file) throws IOException {
    long size = Files.notExists(file) ? 0 : Files.size(file);
    if (size == 0) {
      return "";
    }
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(Math.max(0, size - WINDOW_BYTES));
      return new String(in.readNBytes(WINDOW_BYTES), StandardCharsets.UTF_8);
    }
  }

  private static Optional<String> last(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).reduce((a, b) -> b);
  }
}
