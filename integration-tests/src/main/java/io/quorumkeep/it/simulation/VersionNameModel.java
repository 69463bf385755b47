// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.VersionAttribute;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.v1.SetAttributesRequest;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The attribute Name as the {@link ReferenceModel} sees it: unique within a namespace. */
final class VersionNameModel implements AreaModel {
  private final Function<String, @Nullable KeyModel> keys;

  /** The version that has a Name, by namespace and Name. */
  private final Map<String, KeyVersionName> holders = new TreeMap<>();

  private final Set<KeyVersionName> described = new LinkedHashSet<>();

  VersionNameModel(Function<String, @Nullable KeyModel> keys) {
    this.keys = keys;
  }

  @Override
  public Set<String> operations() {
    return Set.of("SET_ATTRIBUTES");
  }

  @Override
  public String evaluate(AuditRecord record, SimRequest call) {
    KeyModel key = keys.apply(record.resource());
    if (key == null) {
      return "KEY_NOT_FOUND";
    }
    if (record.version() > key.current()) {
      return "KEY_VERSION_NOT_FOUND";
    }
    if (key.version(record.version()).isDestroyed()) {
      return "KEY_STATE_FORBIDS";
    }
    KeyVersionName version = versionOf(record);
    boolean isTaken =
        namesIn(version, call).stream()
            .map(name -> holders.getOrDefault(name, version))
            .anyMatch(holder -> !holder.equals(version) && !isGivenUp(holder));
    return isTaken ? "NAME_TAKEN" : "";
  }

  private boolean isGivenUp(KeyVersionName holder) {
    KeyModel key = Objects.requireNonNull(keys.apply(holder.key().toString()));
    return key.version(holder.version()).isDestroyed()
        || key.isDestructionPlanned(0)
        || key.isDestructionPlanned(holder.version());
  }

  @Override
  public void follow(AuditRecord record, SimRequest call) {
    KeyVersionName version = versionOf(record);
    described.add(version);
    holders.values().removeIf(version::equals);
    namesIn(version, call).forEach(name -> holders.put(name, version));
  }

  @Override
  public Object expected() {
    return holders.entrySet().stream()
        .map(each -> each.getKey() + " " + each.getValue())
        .sorted()
        .toList();
  }

  @Override
  public Object found(StateReader state) {
    List<String> found = new ArrayList<>();
    for (KeyVersionName name : described) {
      KeyVersion version = state.version(name.key(), name.version());
      VersionAttribute.namesIn(version == null ? List.of() : version.attributes())
          .forEach(value -> found.add(name.key().namespace() + " " + value + " " + name));
    }
    return found.stream().sorted().toList();
  }

  private static KeyVersionName versionOf(AuditRecord record) {
    return new KeyVersionName(KeyName.parse(record.resource()), record.version());
  }

  /** The record of a refusal does not have them, so they come from the request. */
  private static List<String> namesIn(KeyVersionName version, SimRequest call) {
    return ((SetAttributesRequest) Objects.requireNonNull(call.request()))
        .getAttributesList().stream()
            .filter(attribute -> attribute.getName().equals("Name"))
            .map(attribute -> version.key().namespace() + " " + attribute.getValue())
            .toList();
  }
}
