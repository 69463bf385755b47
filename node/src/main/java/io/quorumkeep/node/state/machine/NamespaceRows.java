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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The declared namespaces, with what the entry that is being applied did to them. */
final class NamespaceRows {
  private static final Rejection TOO_MANY =
      new Rejection(
          RejectionReason.INVALID_ARGUMENT,
          "a cluster has at most "
              + NamespaceSettings.MAX_DECLARED
              + " declared namespaces: delete one, or create keys without declaring theirs");

  private final Set<String> declared;

  /** A declaration that was deleted has no settings. */
  private final Map<String, @Nullable NamespaceSettings> changed = new LinkedHashMap<>();

  NamespaceRows(StateReader stored) {
    this.declared = new TreeSet<>(stored.declaredNamespaces("", Integer.MAX_VALUE));
  }

  /** Decides a change that was authorized. */
  Verdict evaluate(ParsedRequest.ChangeNamespace change, Principal principal, EntryWriteSet work) {
    String name = change.namespace();
    NamespaceSettings settings = change.settings();
    if (settings != null
        && !declared.contains(name)
        && declared.size() >= NamespaceSettings.MAX_DECLARED) {
      return Verdict.refused(TOO_MANY);
    }
    return Verdict.accepted(
        ApprovalStatus.Cleared.FREE,
        List.of(),
        sequence -> {
          if (settings == null) {
            declared.remove(name);
          } else {
            declared.add(name);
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
