// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupException;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.node.crypto.BackupKey;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.UnwrapException;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads a backup into an empty store. */
public final class BackupReader {
  private final BackupFiles files;

  public BackupReader(BackupFiles files) {
    this.files = files;
  }

  /**
   * Puts the state of the backup into a store.
   *
   * @param opened what the recovery key opened; it stays the caller's
   * @param secrets gets the epoch secrets
   * @throws BackupException if the backup is not whole, or was changed, or has another key
   */
  public void restore(SecretBytes opened, KeyValueStore store, EpochSecrets secrets) {
    BackupDescription description = files.description();
    byte[] digest = description.digest();
    try (BackupKey key = key(opened, secrets);
        InputStream rows = files.open((nonce, part) -> open(key, nonce, digest, part))) {
      BackupRowStream.restore(rows, store);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the backup " + files.folder(), e);
    }
    ClusterFacts facts = new StateReader(store).cluster();
    if (!facts.clusterId().equals(description.clusterId())
        || facts.appliedIndex() != description.index()
        || !secrets.epochs().equals(description.epochs())) {
      throw new BackupException("the state in the backup does not match its manifest");
    }
  }

  private static BackupKey key(SecretBytes opened, EpochSecrets secrets) {
    try {
      return BackupKey.read(opened, secrets);
    } catch (UnwrapException e) {
      throw new BackupException("this is not a backup key: use the output of 'backup unlock'", e);
    }
  }

  private static byte[] open(BackupKey key, byte[] nonce, byte[] digest, byte[] part) {
    try {
      return key.open(nonce, digest, part);
    } catch (UnwrapException e) {
      throw new BackupException("a part of the backup was changed, or the key is wrong", e);
    }
  }
}
