// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import io.quorumkeep.client.audit.TrustedKeys;
import io.quorumkeep.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** The keys of the clusters that a witness serves, as they stand in a file that may change. */
final class TrustedKeysFile {
  private static final int MOST_BYTES = 4 << 20;

  private final Path file;
  private final Consumer<String> log;
  private byte[] content = {};
  private TrustedKeys keys = new TrustedKeys(List.of());
  private String problem = "";

  TrustedKeysFile(Path file, Consumer<String> log) throws IOException {
    this.file = file;
    this.log = log;
    read();
  }

  /** What stands in the file now. While that cannot be read, what stood there before. */
  TrustedKeys current() {
    try {
      read();
      problem = "";
    } catch (IOException e) {
      if (!e.toString().equals(problem)) {
        problem = e.toString();
        log.accept("warning: keeping the previous trusted keys; cannot use " + e.getMessage());
      }
    }
    return keys;
  }

  private void read() throws IOException {
    byte[] now;
    try (InputStream in = Files.newInputStream(file)) {
      now = in.readNBytes(MOST_BYTES + 1);
    }
    if (now.length > MOST_BYTES) {
      throw new IOException(file + ": it is too long for a key file");
    }
    if (!Arrays.equals(now, content)) {
      try {
        keys = TrustedKeys.parse(SavedText.of(now)).ofClusters();
      } catch (IllegalArgumentException e) {
        throw new IOException(file + ", " + e.getMessage(), e);
      }
      content = now;
      log.accept("cluster keys in " + file + ": " + keys.keys().size());
    }
  }
}
