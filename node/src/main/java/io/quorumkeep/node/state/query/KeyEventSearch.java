// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.VersionAttribute;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Answers questions about a key's past that an ordinary read asks on the side, from its latest
 * events.
 */
public record KeyEventSearch(RowReader rows) {
  private static final int MAX_EVENTS = 10_000;

  /**
   * Whether no edit ever found or left a key exportable. False if the history is too long to tell.
   */
  public boolean wasNeverExportable(KeyName name) {
    return scanBack(
        name,
        event ->
            !(event instanceof KeyEvent.Updated edit
                && (edit.before().exportable() || edit.after().exportable())));
  }

  /** The last of some versions that was given a Name; 0 if none is found. */
  public int lastHolder(KeyName key, String name, IntPredicate among) {
    int[] found = {0};
    var unused =
        scanBack(
            key,
            event -> {
              if (event instanceof KeyEvent.AttributesSet set
                  && among.test(set.version())
                  && VersionAttribute.namesIn(set.attributes()).contains(name)) {
                found[0] = set.version();
              }
              return found[0] == 0;
            });
    return found[0];
  }

  /** The Names that a version had when its destruction, or that of its key, was last scheduled. */
  public List<String> namesBeforeDestruction(KeyName key, int version) {
    boolean[] isBefore = {false};
    List<String> names = new ArrayList<>();
    var unused =
        scanBack(
            key,
            event -> {
              isBefore[0] |=
                  event instanceof KeyEvent.DestructionScheduled
                      && (event.version() == 0 || event.version() == version);
              if (isBefore[0]
                  && event instanceof KeyEvent.AttributesSet set
                  && set.version() == version) {
                names.addAll(VersionAttribute.namesIn(set.attributes()));
                return false;
              }
              return true;
            });
    return names;
  }

  /**
   * Visits the events of a key, the newest first, and returns whether it went on past all of them.
   */
  private boolean scanBack(KeyName name, Predicate<KeyEvent> goesOn) {
    byte[] prefix = RowKeys.keyEvents(name);
    int[] visited = {0};
    boolean[] isComplete = {true};
    rows.scanBack(
        Table.KEY_HISTORY,
        RowKeys.keyEvent(name, RowKeys.event(Long.MAX_VALUE, 0xff)),
        (row, nothing) -> {
          if (!RowKeys.startsWith(row, prefix)) {
            return false;
          }
          isComplete[0] = ++visited[0] <= MAX_EVENTS && goesOn.test(eventAt(RowKeys.eventOf(row)));
          return isComplete[0];
        });
    return isComplete[0];
  }

  private KeyEvent eventAt(byte[] position) {
    byte[] row = rows.get(Table.EVENTS, position);
    if (row == null || !(StorageCodec.EVENT.decode(row) instanceof KeyEvent event)) {
      throw new CorruptLogException(
          "event "
              + RowKeys.sequenceOf(position)
              + " is listed in a history, but is missing or has another type");
    }
    return event;
  }
}
