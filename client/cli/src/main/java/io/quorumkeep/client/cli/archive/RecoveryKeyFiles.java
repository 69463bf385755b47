// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.archive;

import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.RecoveryKeyProvider;
import io.quorumkeep.client.cli.args.DurationFormat;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.client.cli.io.Terminal;
import io.quorumkeep.client.recovery.NewRecoveryKey;
import io.quorumkeep.client.recovery.OpenedBackupKeys;
import io.quorumkeep.client.recovery.RecoveryException;
import io.quorumkeep.client.recovery.RecoveryKey;
import io.quorumkeep.client.recovery.RecoveryKeyType;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Lets {@code quorumkeep restore} read a recovery key as all other commands do. */
public final class RecoveryKeyFiles implements RecoveryKeyProvider {
  @Override
  public UnaryOperator<byte[]> read(
      @Nullable Path key, List<Path> shares, @Nullable Path passphraseFile) {
    InputFiles inputs =
        new InputFiles(
            new Terminal(
                System.in, System.out, System.err, false, false, Map.of(), Path.of(""), true));
    try {
      RecoveryKey opener =
          RecoveryKeyFlags.key(
              inputs,
              Optional.ofNullable(key),
              shares,
              Optional.ofNullable(passphraseFile).map(Path::toString));
      return keys -> open(opener, keys);
    } catch (RecoveryException | UsageException e) {
      throw new BackupException(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public String generate(int shares, int threshold, Consumer<String> receiver) {
    NewRecoveryKey key =
        NewRecoveryKey.create(
            RecoveryKeyType.EC_P384,
            RecoveryKeyCommands.DEFAULT_NAME,
            Instant.now(),
            DurationFormat.parse(RecoveryKeyCommands.DEFAULT_VALIDITY));
    key.shares(shares, threshold).forEach(receiver);
    return key.certificatePem();
  }

  private static byte[] open(RecoveryKey key, byte[] sealed) {
    try (OpenedBackupKeys opened = key.openBackup(sealed)) {
      return opened.mapPayload(byte[]::clone);
    } catch (RecoveryException e) {
      throw new BackupException(String.valueOf(e.getMessage()), e);
    }
  }
}
