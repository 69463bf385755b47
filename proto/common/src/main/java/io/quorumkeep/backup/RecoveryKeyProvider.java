// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads a recovery key for {@code quorumkeep restore}, and makes one for {@code quorumkeep
 * ceremony}. The command line provides it as a service, so that the node has no code that opens a
 * backup.
 */
public interface RecoveryKeyProvider {
  /**
   * Reads either a key or its shares.
   *
   * @return decrypts sealed keys, or throws {@link BackupException}. The caller zeroizes the result
   * @throws BackupException if the files hold no such key
   */
  UnaryOperator<byte[]> read(@Nullable Path key, List<Path> shares, @Nullable Path passphraseFile);

  /**
   * Generates a key, and forgets its private half.
   *
   * @param receiver gets the text of each share, in their order
   * @return its certificate, as PEM
   */
  String generate(int shares, int threshold, Consumer<String> receiver);
}
