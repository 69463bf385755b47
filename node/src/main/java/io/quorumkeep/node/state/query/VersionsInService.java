// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyUseRules;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.KmipLifecycle;
import io.quorumkeep.node.domain.key.VersionAttribute;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a list shows of the versions of a key.
 *
 * @param names the values of the attribute Name
 * @param older the versions before the current one that have a Name, or that any caller may still
 *     name to protect data
 * @param kmipState of the current version, if KMIP's dates keep it from being ACTIVE
 */
public record VersionsInService(
    List<String> names, List<Integer> older, @Nullable KeyState kmipState) {
  static final VersionsInService NONE = new VersionsInService(List.of(), List.of(), null);

  private static final int MAX_NAMES = 16;

  /** Most keys have nothing to show, and then the time is not read. */
  static VersionsInService of(Key key, List<KeyVersion> newest, Supplier<Instant> clock) {
    boolean olderProtect = key.attributes().versionLimits().olderVersionsProtect();
    if (key.state() == KeyState.DESTROYED
        || (!olderProtect && newest.stream().allMatch(version -> version.attributes().isEmpty()))) {
      return NONE;
    }
    Instant now = clock.get();
    List<String> names = new ArrayList<>();
    List<Integer> older = new ArrayList<>();
    for (KeyVersion version : newest) {
      List<String> own =
          version.state() == KeyState.DESTROYED
              ? List.of()
              : VersionAttribute.namesIn(version.attributes());
      names.addAll(own);
      if (version.number() != key.currentVersion()
          && (!own.isEmpty() || (olderProtect && protects(key, version, now)))) {
        older.add(version.number());
      }
    }
    KeyVersion current = newest.get(0);
    KeyState state = new KmipLifecycle(current.attributes(), /* isPublic= */ false).stateAt(now);
    boolean differs = current.state() == KeyState.ACTIVE && state != KeyState.ACTIVE;
    return new VersionsInService(
        names.stream().limit(MAX_NAMES).toList(), older, differs ? state : null);
  }

  private static boolean protects(Key key, KeyVersion version, Instant now) {
    return Stream.of(KeyUseKind.values())
        .filter(kind -> kind.protects() && !kind.releases())
        .anyMatch(kind ->
            KeyUseRules.check(key, version, kind, /* mayUseCompromised= */ false, now) == null);
  }
}
