// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.key.EscrowCopy;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.StoredEscrowCopy;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How one entry changes the archive. Escrow copies come from commands and not from events: an event
 * is forever, and whoever removes an escrow copy means it.
 */
final class EscrowRows {
  // Nothing where a row is removed.
  private final Map<VersionId, Optional<StoredEscrowCopy>> rows = new LinkedHashMap<>();

  /** Notes what a command that was accepted does to the archive. */
  void accepted(KeyCommand command, Instant now) {
    VersionId id = new VersionId(command.name(), command.version());
    if (command instanceof KeyCommand.DeleteImage) {
      rows.put(id, Optional.empty());
    } else if (command instanceof KeyCommand.Archive archive && archive.image() != null) {
      archived(id, archive.image(), now);
    }
  }

  /** Notes an escrow copy that goes into the archive. */
  void archived(VersionId id, EscrowCopy image, Instant now) {
    rows.put(id, Optional.of(new StoredEscrowCopy(id.key(), id.version(), image, now)));
  }

  void write(KeyValueStore.Batch batch) {
    rows.forEach((id, image) -> {
      byte[] key = RowKeys.version(id.key(), id.version());
      image.ifPresentOrElse(
          stored -> batch.put(Table.IMAGES, key, StorageCodec.ESCROW_COPY.encode(stored)),
          () -> batch.delete(Table.IMAGES, key));
    });
  }
}
