// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.backup.ArchivePosition;
import io.quorumkeep.backup.BackupArchive;
import io.quorumkeep.backup.BackupDrill;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.EndMarkers;
import io.quorumkeep.backup.ObjectStore;
import io.quorumkeep.node.cluster.backup.BackupArchiveReplay;
import io.quorumkeep.node.cluster.backup.BackupReader;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.StoreException;
import io.quorumkeep.raft.ReplicaFaultException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Runs a drill in a scratch store. The epoch secrets never reach the disk. */
public final class LocalBackupDrill implements BackupDrill {

  @Override
  public Result run(
      ObjectStore backup, UnaryOperator<byte[]> unseal, Path parent, Consumer<String> progress)
      throws IOException {
    try (ScratchStores scratch = new ScratchStores(parent);
        KeyValueStore store = scratch.open();
        EpochSecrets secrets = new EpochSecrets()) {
      restore(backup, unseal.andThen(SecretBytes::takeOwnership), store, secrets, progress);
      progress.accept("opening every living version");
      long versions = new RestoredKeys(store, secrets).openAll();
      ClusterFacts facts = new StateReader(store).cluster();
      return new Result(facts.clusterId(), facts.logTime(), facts.auditHead().sequence(), versions);
    } catch (StoreException e) {
      // A full scratch disk says nothing about the backup, so it must not withdraw a mark.
      throw new IOException(
          "the temporary store failed, so the backup is unchecked; choose another --temp-dir: "
              + e.getMessage(),
          e);
    } catch (IllegalStateException | ReplicaFaultException e) {
      throw new BackupException("the state cannot be restored: " + e.getMessage(), e);
    }
  }

  private static void restore(
      ObjectStore backup,
      Function<byte[], SecretBytes> unseal,
      KeyValueStore store,
      EpochSecrets secrets,
      Consumer<String> progress)
      throws IOException {
    BackupArchive archive = new BackupArchive(backup);
    if (!archive.exists()) {
      BackupFiles files = new BackupFiles(backup);
      RestoreCommand.requireSupported(files.description());
      try (SecretBytes opened = unseal.apply(files.sealedKeys())) {
        new BackupReader(files).restore(opened, store, secrets);
      }
      return;
    }
    long marked = EndMarkers.lastRecord(archive);
    BackupArchiveReplay replay =
        new BackupArchiveReplay(
            archive, archive.requireHead(), unseal, ReplicaSettings.rulesOfThisBuild(), progress);
    ArchivePosition reached =
        replay.fetchingOn(BackupArchiveRestore.FETCHER).restore(store, secrets);
    EndMarkers.requireReached(
        marked, Math.max(reached.auditSequence(), replay.end().auditSequence()));
    if (reached.index() < replay.end().index()) {
      throw new BackupException(
          "the log has a gap after "
              + BackupArchiveReplay.describe(reached)
              + ". Let 'backup follow' finish a new base");
    }
  }
}
