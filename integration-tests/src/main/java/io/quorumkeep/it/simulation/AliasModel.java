// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.state.store.StateReader;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Aliases as the {@link ReferenceModel} sees them. */
final class AliasModel implements AreaModel {
  private final AuthorizationModel authority;
  private final Function<String, @Nullable KeyModel> keys;

  /** The name of the key, by namespace and alias. */
  private final Map<String, String> aliases = new TreeMap<>();

  AliasModel(AuthorizationModel authority, Function<String, @Nullable KeyModel> keys) {
    this.authority = authority;
    this.keys = keys;
  }

  @Override
  public Set<String> operations() {
    return Set.of("CHANGE_ALIASES");
  }

  @Override
  public String evaluate(AuditRecord record, SimRequest call) {
    String before = aliases.get(aliasOf(record));
    String after = targetOf(record);
    if (isDenied(record, before) || isDenied(record, after)) {
      return "PERMISSION_DENIED";
    }
    boolean mustExist = after == null || new AuditRecordDetails(record).flag("replace", false);
    if (mustExist != (before != null)) {
      return mustExist ? "ALIAS_NOT_FOUND" : "ALIAS_ALREADY_EXISTS";
    }
    return after == null
        ? ""
        : refusal(before == null ? null : keys.apply(before), keys.apply(after));
  }

  private static String refusal(@Nullable KeyModel before, @Nullable KeyModel after) {
    if (after == null) {
      return "KEY_NOT_FOUND";
    }
    if (after.state().equals("DESTROYED")) {
      return "KEY_STATE_FORBIDS";
    }
    if (after.isDestructionPlanned(0)) {
      return "DESTRUCTION_SCHEDULED";
    }
    return before == null || before.terms().kind().isLike(after.terms().kind())
        ? ""
        : "INVALID_ARGUMENT";
  }

  private boolean isDenied(AuditRecord record, @Nullable String key) {
    return key != null
        && !authority.mayI(record.sequence(), record.principal(), record.operation(), key);
  }

  @Override
  public void follow(AuditRecord record, SimRequest call) {
    String key = targetOf(record);
    if (key == null) {
      aliases.remove(aliasOf(record));
    } else {
      aliases.put(aliasOf(record), key);
    }
  }

  @Override
  public Object expected() {
    return aliases;
  }

  @Override
  public Object found(StateReader state) {
    Map<String, String> found = new TreeMap<>();
    for (String namespace : List.of("ns0", "ns1")) {
      state
          .aliases(namespace, "", Integer.MAX_VALUE)
          .forEach((id, target) ->
              found.put("namespaces/" + namespace + " " + id, target.keyIn(namespace).toString()));
    }
    return found;
  }

  private static String aliasOf(AuditRecord record) {
    return record.resource() + " " + new AuditRecordDetails(record).text("alias_id");
  }

  /** Null if the alias is deleted. */
  private static @Nullable String targetOf(AuditRecord record) {
    String id = new AuditRecordDetails(record).text("key_id");
    return id.isEmpty() ? null : record.resource() + "/keys/" + id;
  }
}
