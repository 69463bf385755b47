// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.DirectoryFolder;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.cluster.backup.BackupReader;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.runtime.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes the first member of a new cluster from a backup. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = {
      "Restores a backup into the empty data directory of the first member of a new cluster.",
      "The new cluster has a new ID and never talks to members of the old one: see"
          + " docs/operations/backup.md."
    })
public final class RestoreCommand implements Callable<Integer> {
  private static final int MAX_KEY_BYTES = 4096;

  @Mixin private RestoreOptions options = new RestoreOptions();

  @Option(
      names = "--from",
      converter = FileOption.class,
      required = true,
      paramLabel = "DIR",
      description = "The directory of the backup.")
  private Path from = Path.of("backup");

  @Option(
      names = "--key",
      converter = FileOption.class,
      required = true,
      paramLabel = "FILE",
      description =
          "The output of 'quorumkeep backup unlock' for this backup: a file, a pipe or -.")
  private Path keyFile = Path.of("key");

  @Override
  public Integer call() {
    return options.run(this::restore);
  }

  private void restore(NodeConfig config) throws IOException {
    BackupFiles files = new BackupFiles(new DirectoryFolder(from));
    options.say("checking the backup in " + from);
    BackupDescription backup = files.verify(read -> {});
    requireFit(backup, config);
    SystemEntropy entropy = new SystemEntropy();
    try (SecretBytes opened = SecretBytes.takeOwnership(key());
        EpochSecrets secrets = new EpochSecrets();
        SuccessorDataDirectory cluster = SuccessorDataDirectory.in(config, entropy)) {
      options.say("restoring the state of " + backup.takenAt());
      new BackupReader(files).restore(opened, cluster.store(), secrets);
      options.begin(
          config,
          cluster,
          "RESTORE_BACKUP",
          new Detail("backup_time", backup.takenAt().toString()),
          secrets);
    }
  }

  private byte[] key() throws IOException {
    return FileOption.read(keyFile, MAX_KEY_BYTES);
  }

  private static void requireFit(BackupDescription backup, NodeConfig config) {
    int highest = OperationRegistry.all().highestLevel();
    if (backup.featureLevel() > highest) {
      throw new BackupException(
          "the backup needs a build that supports feature level "
              + backup.featureLevel()
              + "; this one supports "
              + highest);
    }
    if (backup.cluster().equals(config.cluster().fullName())) {
      throw new BackupException(
          "the new cluster needs a cluster.name other than "
              + config.cluster().name()
              + ", so that old and new members reject each other");
    }
  }
}
