// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.find.IndexTerm;
import io.quorumkeep.node.domain.key.AttributeRules;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.VersionAttribute;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyIndex;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How one entry changes the {@link KeyIndex}. */
final class IndexRows {
  private static final byte[] NOTHING = new byte[0];

  /** Each entry indexes so many of the keys that are older than the index, or so many bytes. */
  private static final int BACKFILL_KEYS = 500;

  private static final int BACKFILL_BYTES = 256 << 10;

  private final WorkingState state;
  private final NavigableMap<byte[], Change> changes = new TreeMap<>(Arrays::compareUnsigned);

  private enum Change {
    /** The store cannot have the row yet. */
    INSERT,
    PUT,
    DELETE
  }

  IndexRows(WorkingState state) {
    this.state = state;
  }

  void changed(@Nullable Key before, Key after) {
    if (before == null || !before.attributes().equals(after.attributes())) {
      changed(
          before == null ? List.of() : KeyIndex.rowsOf(before),
          KeyIndex.rowsOf(after),
          before == null);
    }
  }

  void changed(KeyName key, @Nullable KeyVersion before, KeyVersion after, boolean isNewKey) {
    if (after.metadata() != null) {
      changed(
          before == null ? List.of() : KeyIndex.rowsOf(key, before),
          KeyIndex.rowsOf(key, after),
          isNewKey);
    }
  }

  private void changed(List<byte[]> before, List<byte[]> after, boolean isNewKey) {
    for (byte[] row : before) {
      if (lacks(after, row)) {
        changes.put(row, Change.DELETE);
      }
    }
    for (byte[] row : after) {
      if (lacks(before, row)) {
        changes.put(row, isNewKey ? Change.INSERT : Change.PUT);
      }
    }
  }

  private static boolean lacks(List<byte[]> rows, byte[] row) {
    return rows.stream().noneMatch(each -> Arrays.equals(each, row));
  }

  /** The version that has a Name, with what this entry changed so far; null if none has. */
  AttributeRules.@Nullable Holder holder(String namespace, String name) {
    byte[] term = KeyIndex.byName(namespace, IndexTerm.attribute(VersionAttribute.NAME, name), "");
    byte[] row = KeyIndex.first(state.rows(), term);
    row = row == null || changes.get(row) == Change.DELETE ? null : row;
    for (Map.Entry<byte[], Change> change : changes.tailMap(term).entrySet()) {
      if (!RowKeys.startsWith(change.getKey(), term)) {
        break;
      }
      row = change.getValue() == Change.DELETE ? row : change.getKey();
    }
    if (row == null) {
      return null;
    }
    KeyIndex.Entry entry = KeyIndex.entry(row, term.length);
    Key key = state.key(new KeyName(namespace, entry.key()));
    KeyVersion version = state.versionOf(key, entry.version());
    if (key == null || version == null) {
      throw new CorruptLogException("the index lists a version that does not exist");
    }
    return new AttributeRules.Holder(key, version);
  }

  /** Writes the changes. They are collected at every level, because this entry may raise it. */
  void write(KeyValueStore.Batch batch) {
    if (!Feature.KEY_INDEX.isEnabledAt(state.featureLevel())) {
      return;
    }
    if (!state.isIndexComplete()) {
      byte[] next = state.rows().get(Table.CLUSTER, KeyIndex.backfill());
      Backfill backfill = new Backfill();
      state.rows().scan(Table.KEYS, next == null ? NOTHING : next, backfill);
      batch.put(Table.CLUSTER, KeyIndex.backfill(), backfill.next);
    }
    changes.forEach((row, change) -> {
      switch (change) {
        case INSERT -> batch.insert(Table.CLUSTER, row, NOTHING);
        case PUT -> batch.put(Table.CLUSTER, row, NOTHING);
        case DELETE -> batch.delete(Table.CLUSTER, row);
      }
    });
  }

  /** Reads keys as they were before this entry, so the entry's own changes take precedence. */
  private final class Backfill implements RowReader.Visitor {
    private byte[] next = NOTHING;
    private int keys;
    private int bytes;

    @Override
    public boolean visit(byte[] key, byte[] value) {
      if (++keys > BACKFILL_KEYS || bytes > BACKFILL_BYTES) {
        next = key;
        return false;
      }
      bytes += value.length;
      KeyIndex.rowsOf(StorageCodec.KEY.decode(value))
          .forEach(row -> changes.putIfAbsent(row, Change.PUT));
      return true;
    }
  }
}
