// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.key.EscrowCopy;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyDeadline;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.KeyEvolution;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.CachedRows;
import io.quorumkeep.node.state.store.KeyCounts;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.Table;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies the key events of one log entry, and writes each changed key and version once. */
final class KeyRows {
  private static final int MANY_VERSIONS = 1_000;

  private final WorkingState state;
  private final EventRows events;
  private final OffsiteRows offsite;
  private final Instant now;
  private final Map<KeyName, Key> keys = new LinkedHashMap<>();
  private final Map<VersionId, KeyVersion> versions = new LinkedHashMap<>();
  private final Set<KeyName> newKeys = new LinkedHashSet<>();
  private final DeadlineRows deadlines = new DeadlineRows();
  private final EscrowRows images = new EscrowRows();
  private final IndexRows index;
  private final LostNameRows lostNames;

  KeyRows(WorkingState state, EventRows events, OffsiteRows offsite, Instant now) {
    this.offsite = offsite;
    this.state = state;
    this.events = events;
    this.now = now;
    this.index = new IndexRows(state);
    this.lostNames = new LostNameRows(state);
  }

  /** As {@link KeyCounts#of}. */
  int count(String namespace) {
    return state.keyCounts().of(namespace, keys);
  }

  LostNameRows lostNames() {
    return lostNames;
  }

  IndexRows index() {
    return index;
  }

  /** Folds the events of one command, whose audit record has {@code sequence}. */
  void evolve(long sequence, List<KeyEvent> happened) {
    int ordinal = 0;
    for (KeyEvent event : happened) {
      Key before = state.key(event.name());
      evolve(before, event);
      offsite.arrived(sequence, event, before);
      byte[] row = RowKeys.event(sequence, ordinal++);
      events.add(row, RowKeys.keyEvent(event.name(), row), event);
    }
  }

  private void evolve(@Nullable Key before, KeyEvent event) {
    VersionId concerned = new VersionId(event.name(), event.version());
    KeyVersion versionBefore =
        before == null || event.version() == 0 ? null : state.version(concerned);
    Key key = KeyEvolution.evolve(before, versionBefore, event);
    state.put(key);
    keys.put(key.name(), key);
    if (before == null) {
      newKeys.add(key.name());
    }
    deadlines.changed(KeyDeadline.of(before), KeyDeadline.of(key));
    index.changed(before, key);
    state.keyCounts().changed(before, key);
    state.put(state.erasure().counting(before, key));
    if (event.version() > 0) {
      state.put(concerned, evolveVersion(concerned, versionBefore, event));
    }
    destroyVersions(
        KeyEvolution.versionsDestroyed(before, event)
            .mapToObj(number -> new VersionId(event.name(), number))
            .toList(),
        event);
  }

  /** They may be many, and are looked at once: so they are read together and not remembered. */
  private void destroyVersions(List<VersionId> ids, KeyEvent event) {
    Map<VersionId, KeyVersion> before = new LinkedHashMap<>();
    state.versionsOnce(ids, before::put);
    for (VersionId id : ids) {
      KeyVersion version = before.get(id);
      // Only a restore leaves numbers without a version.
      if (version == null
          ? state.ancestors().restores().isEmpty()
          : version.state() != KeyState.DESTROYED) {
        state.putOnce(id, evolveVersion(id, version, event));
      }
    }
  }

  private KeyVersion evolveVersion(VersionId id, @Nullable KeyVersion before, KeyEvent event) {
    KeyVersion version = KeyEvolution.evolveVersion(before, event);
    state.put(state.erasure().countingVersion(before, version, event));
    versions.put(id, version);
    deadlines.changed(KeyDeadline.of(id.key(), before), KeyDeadline.of(id.key(), version));
    index.changed(id.key(), before, version, newKeys.contains(id.key()));
    return version;
  }

  /** Whether so many versions changed that more destructions had better wait for another entry. */
  boolean hasChangedMany() {
    return versions.size() >= MANY_VERSIONS;
  }

  /** What a command does that was accepted, beside its events. */
  void accepted(KeyCommand command) {
    images.accepted(command, now);
  }

  /** An escrow copy that came with what was due, and was needed. */
  void archived(VersionId version, EscrowCopy image) {
    images.archived(version, image, now);
  }

  /** Whether the material that the events bring, if any, is wrapped under the current epoch. */
  boolean isOfThisEpoch(List<KeyEvent> happened) {
    for (KeyEvent event : happened) {
      WrappedMaterial material =
          event instanceof KeyEvent.Archived copy ? copy.dek() : event.material();
      if (material != null && material.epoch() != state.erasure().epoch()) {
        return false;
      }
    }
    return true;
  }

  void rewrapped(VersionId id, KeyVersion version) {
    versions.put(id, version);
  }

  void write(CachedRows.Batch batch) {
    for (Key key : keys.values()) {
      byte[] row = RowKeys.key(key.name());
      byte[] value = StorageCodec.KEY.encode(key);
      int number = key.currentVersion();
      KeyVersion first =
          newKeys.contains(key.name()) ? versions.remove(new VersionId(key.name(), number)) : null;
      if (first == null) {
        batch.put(Table.KEYS, row, value);
      } else {
        batch.insertKey(row, value, number, StorageCodec.VERSION.encode(first));
      }
    }
    versions.forEach((id, version) ->
        batch.put(
            Table.VERSIONS,
            RowKeys.version(id.key(), id.version()),
            StorageCodec.VERSION.encode(version)));
    deadlines.write(batch, newKeys);
    images.write(batch);
    index.write(batch);
    lostNames.write(batch);
  }
}
