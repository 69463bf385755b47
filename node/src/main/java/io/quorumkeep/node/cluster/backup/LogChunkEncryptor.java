// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.backup.LogChunk;
import io.quorumkeep.node.crypto.BackupKey;
import io.quorumkeep.node.crypto.BackupLogKey;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts log entries for a backup archive. It keeps the current epoch's log key while the node is
 * sealed, because the seal itself must reach the archive. Thread-safe.
 */
final class LogChunkEncryptor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogChunkEncryptor.class);

  private final BackupSessions.Dependencies deps;
  private @Nullable BackupLogKey key;
  private volatile int keyEpoch;
  private boolean closed;

  LogChunkEncryptor(BackupSessions.Dependencies deps) {
    this.deps = deps;
  }

  /** Replaces the key if the epoch has changed. Otherwise it takes no lock. */
  void prepare(String clusterId, ErasureState erasure) {
    if (keyEpoch < erasure.epoch()) {
      derive(clusterId, erasure);
    }
  }

  private synchronized void derive(String clusterId, ErasureState erasure) {
    int epoch = erasure.epoch();
    if (closed || keyEpoch >= epoch) {
      return;
    }
    dropKey();
    if (holds(epoch, clusterId, erasure)) {
      try {
        key = new BackupLogKey(deps.secrets(), epoch, clusterId);
        keyEpoch = epoch;
      } catch (IllegalArgumentException | IllegalStateException e) {
        LOG.debug("the secret of epoch {} was zeroized meanwhile", epoch, e);
      }
    }
  }

  synchronized LogChunk encrypt(LogChunk.Header header, byte[] plaintext) {
    if (key == null || keyEpoch != header.epoch()) {
      throw new RequestFailedException(RequestFailure.SEALED);
    }
    byte[] sealed = key.seal(header.encode(), plaintext, deps.entropy());
    return new LogChunk(header, UnsafeByteOperations.unsafeWrap(sealed));
  }

  /**
   * The key object that an archive at {@code knownEpoch} lacks.
   *
   * @return empty if it lacks none; null if the secret that would authenticate it is erased
   */
  @Nullable ByteString keyObject(int knownEpoch, String clusterId, ErasureState erasure) {
    int epoch = erasure.epoch();
    if (knownEpoch >= epoch) {
      return ByteString.EMPTY;
    }
    if (!deps.sealer().isConfigured()) {
      throw new RequestFailedException(RequestFailure.ARCHIVE_NOT_CONFIGURED);
    }
    if (!holds(epoch, clusterId, erasure)) {
      throw new RequestFailedException(RequestFailure.SEALED);
    }
    if (knownEpoch != epoch - 1 || !holds(knownEpoch, clusterId, erasure)) {
      return null;
    }
    try (SecretBytes payload = BackupKey.ofEpoch(epoch, deps.secrets())) {
      return UnsafeByteOperations.unsafeWrap(deps.sealer().seal(payload));
    }
  }

  private boolean holds(int epoch, String clusterId, ErasureState erasure) {
    return deps.secrets().has(epoch, clusterId, erasure.secrets().get(epoch));
  }

  private void dropKey() {
    if (key != null) {
      key.close();
      key = null;
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    dropKey();
  }
}
