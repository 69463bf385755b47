// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.governance.ApprovalStatus;
import io.quorumkeep.node.domain.key.NamespaceChanged;
import io.quorumkeep.node.domain.key.NamespaceSettings;
import io.quorumkeep.node.state.codec.StorageCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The declared namespaces, with what the entry that is being applied did to them. */
final class NamespaceRows {
  private static final Rejection TOO_MANY = tooMany("a cluster", NamespaceSettings.MAX_DECLARED);
  private static final Rejection TOO_MANY_OF_ONE =
      tooMany("a principal", NamespaceSettings.MAX_DECLARED_BY_ONE);

  /** By namespace. */
  private final Map<String, String> declarers = new TreeMap<>();

  /** A declaration that was deleted has no settings. */
  private final Map<String, @Nullable NamespaceSettings> changed = new LinkedHashMap<>();

  NamespaceRows(StateReader stored) {
    for (String name : stored.declaredNamespaces("", Integer.MAX_VALUE)) {
      declarers.put(name, Objects.requireNonNull(stored.namespace(name)).declarer());
    }
  }

  private static Rejection tooMany(String whose, int limit) {
    return new Rejection(
        RejectionReason.INVALID_ARGUMENT,
        (whose + " has at most " + limit + " declared namespaces:")
            + " delete one, or create keys without declaring theirs");
  }

  /** Decides a change that was authorized. */
  Verdict evaluate(ParsedRequest.ChangeNamespace change, Principal principal, EntryWriteSet work) {
    String name = change.namespace();
    String declarer = declarers.getOrDefault(name, principal.uri());
    NamespaceSettings asked = change.settings();
    if (asked != null && !declarers.containsKey(name)) {
      if (declarers.size() >= NamespaceSettings.MAX_DECLARED) {
        return Verdict.refused(TOO_MANY);
      }
      if (Collections.frequency(declarers.values(), declarer)
          >= NamespaceSettings.MAX_DECLARED_BY_ONE) {
        return Verdict.refused(TOO_MANY_OF_ONE);
      }
    }
    NamespaceSettings settings = asked == null ? null : asked.declaredBy(declarer);
    return Verdict.accepted(
        ApprovalStatus.Cleared.FREE,
        List.of(),
        sequence -> {
          if (settings == null) {
            declarers.remove(name);
          } else {
            declarers.put(name, declarer);
          }
          changed.put(name, settings);
          work.events()
              .add(sequence, 0, new NamespaceChanged(name, work.now(), principal, settings));
          return new Verdict.Left(1, null);
        });
  }

  /** Writes what the entry changed. */
  void write(KeyValueStore.Batch batch) {
    for (String name : changed.keySet()) {
      NamespaceSettings settings = changed.get(name);
      if (settings == null) {
        batch.delete(Table.CLUSTER, RowKeys.declaredNamespace(name));
      } else {
        batch.put(
            Table.CLUSTER,
            RowKeys.declaredNamespace(name),
            StorageCodec.NAMESPACE.encode(settings));
      }
    }
    changed.clear();
  }
}
