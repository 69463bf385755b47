// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.Sha256;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.checkpoint.CheckpointToSign;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.state.codec.RequestResult;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A hash chain over the outcomes of all commands. It covers what responses contain but audit
 * records do not: the material of a use, the resource after a change, and the stored result that a
 * retry gets. The input is a permanent format (docs/internals/formats.md).
 */
final class OutcomeDigest {
  /** Wrapped material ends with a GCM tag, which authenticates it and the key that it is for. */
  private static final int TAG_BYTES = 16;

  private static final int USE_BYTES = Long.BYTES + 2 + TAG_BYTES;
  private static final int USES_PER_HASH = 64;

  private final Sha256 sha256;
  private final ByteBuffer uses = ByteBuffer.allocate(USES_PER_HASH * USE_BYTES);
  private byte[] digest;
  private boolean changed;

  OutcomeDigest(RowReader rows, Sha256 sha256) {
    byte[] stored = rows.get(Table.CLUSTER, RowKeys.outcomeDigest());
    this.sha256 = sha256;
    this.digest = stored == null ? new byte[Digest.LENGTH] : stored;
  }

  /** The digest as of the last {@link #write}. */
  byte[] value() {
    return digest;
  }

  void add(CommandOutcome outcome) {
    changed = true;
    KeyVersion version = outcome.version();
    if (version != null && outcome.resource() instanceof Key key) {
      addUse(key, version);
    } else if (outcome.resource() instanceof CheckpointToSign checkpoint) {
      checkpoint.signers().forEach(signer -> addUse(signer.key(), signer.version()));
    } else {
      hashUses();
      Rejection rejection = outcome.rejection();
      RequestResult result =
          new RequestResult(
              0,
              outcome.sequence(),
              rejection == null ? null : rejection.reason(),
              outcome.resource());
      digest = sha256.digest(digest, StorageCodec.REQUEST.encode(result));
    }
  }

  /** Ends an entry. */
  void write(KeyValueStore.Batch batch) {
    if (changed) {
      hashUses();
      batch.put(Table.CLUSTER, RowKeys.outcomeDigest(), digest);
      changed = false;
    }
  }

  /** Uses are the hot path, so each adds a few bytes instead of two encoded rows. */
  private void addUse(Key key, KeyVersion version) {
    if (uses.remaining() < USE_BYTES) {
      hashUses();
    }
    uses.putLong(key.revision());
    uses.put((byte) key.state().number()).put((byte) version.state().number());
    WrappedMaterial material = version.material();
    if (material != null) {
      byte[] blob = material.blob();
      int length = Math.min(TAG_BYTES, blob.length);
      uses.put(blob, blob.length - length, length);
    }
  }

  private void hashUses() {
    if (uses.position() > 0) {
      digest = sha256.digest(digest, Arrays.copyOf(uses.array(), uses.position()));
      uses.clear();
    }
  }
}
