// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.UnlockedArchiveKeys;
import io.quorumkeep.client.recovery.OpenedBackupKeys;
import io.quorumkeep.client.recovery.RecoveryException;
import io.quorumkeep.client.recovery.RecoveryKey;
import io.quorumkeep.client.recovery.RecoveryKeyFiles;
import io.quorumkeep.node.crypto.SecretBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code restore} that open the sealed keys of a backup. */
final class BackupUnsealer {
  private static final int MAX_UNLOCKED_BYTES = 1 << 20;

  @Option(
      names = "--recovery-key",
      converter = FileOption.class,
      paramLabel = "FILE",
      description = "PEM: the recovery key.")
  private @Nullable Path recoveryKey;

  @Option(
      names = "--share",
      converter = FileOption.class,
      paramLabel = "FILE",
      description = "A share of the recovery key, instead of the key; repeat for each share.")
  private List<Path> shares = new ArrayList<>();

  @Option(
      names = "--passphrase-file",
      converter = FileOption.class,
      paramLabel = "FILE",
      description = "A file whose first line is the passphrase of an encrypted --recovery-key.")
  private @Nullable Path passphraseFile;

  @Option(
      names = "--key",
      converter = FileOption.class,
      paramLabel = "FILE",
      description =
          "Keeps the recovery key off this machine: the output of 'quorumkeep backup unlock' for"
              + " this backup, as a file, a pipe or -.")
  private @Nullable Path unlockedFile;

  /** What a restore does with a function that returns the plaintext of sealed keys. */
  @FunctionalInterface
  interface Work {
    void with(Function<byte[], SecretBytes> unseal) throws IOException;
  }

  /** Whether the options name exactly one way to open the backup. */
  boolean isUnambiguous() {
    int ways =
        (recoveryKey == null ? 0 : 1) + (shares.isEmpty() ? 0 : 1) + (unlockedFile == null ? 0 : 1);
    return ways == 1 && (passphraseFile == null || recoveryKey != null);
  }

  /** Reads the files, and zeroizes the content of {@code --key} after the work. */
  void run(boolean isArchive, Work work) throws IOException {
    if (unlockedFile == null) {
      work.with(readRecoveryKey().andThen(SecretBytes::takeOwnership));
      return;
    }
    try (SecretBytes unlocked =
        SecretBytes.takeOwnership(read(unlockedFile.toString(), MAX_UNLOCKED_BYTES, "--key"))) {
      work.with(keys ->
          SecretBytes.takeOwnership(
              unlocked.lend(all -> isArchive ? UnlockedArchiveKeys.find(all, keys) : all.clone())));
    }
  }

  private UnaryOperator<byte[]> readRecoveryKey() {
    RecoveryKey key =
        new RecoveryKeyFiles(BackupUnsealer::read)
            .key(
                Optional.ofNullable(recoveryKey),
                shares,
                Optional.ofNullable(passphraseFile).map(Path::toString));
    return keys -> {
      try (OpenedBackupKeys opened = key.openBackup(keys)) {
        return opened.mapPayload(byte[]::clone);
      } catch (RecoveryException e) {
        throw new BackupException(String.valueOf(e.getMessage()), e);
      }
    };
  }

  private static byte[] read(String file, int maxBytes, String what) {
    try {
      byte[] content = FileOption.read(Path.of(file), maxBytes + 1);
      if (content.length > maxBytes) {
        throw new BackupException("the file " + file + " is too long for " + what);
      }
      return content;
    } catch (IOException e) {
      throw new BackupException("cannot read " + what + ": " + FileOption.reason(e), e);
    }
  }
}
