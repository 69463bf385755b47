// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.KmipClients;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.KmipLifecycle;
import io.quorumkeep.node.domain.key.VersionAttribute;
import io.quorumkeep.node.state.query.StateQueries;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Tells an administrator what a change did not do for KMIP clients, who know a key by one version.
 */
record KmipWarnings(StateQueries queries) {
  private static final String OLD_VERSION_STAYS =
      "KMIP clients keep using the version that they know. Rotate the key in the client, or"
          + " give it the new version's identifier.";

  /**
   * After a rotation that moved no Name. Clients know the first version, or one that they re-keyed
   * to.
   */
  List<String> afterRotation(Key key) {
    boolean isKnown =
        IntStream.of(key.initialGap() + 1, key.currentVersion() - 1)
            .distinct()
            .mapToObj(number -> queries.key(new KeyVersionName(key.name(), number)).value())
            .anyMatch(found -> found != null && isKnownToClients(found));
    return isKnown ? List.of(OLD_VERSION_STAYS) : List.of();
  }

  private static boolean isKnownToClients(StateQueries.KeyAnswer found) {
    List<VersionAttribute> attributes = found.version().attributes();
    StateQueries.LastUse use = found.lastUse();
    return !VersionAttribute.namesIn(attributes).isEmpty()
        || new KmipLifecycle(attributes, /* isPublic= */ false).has(KmipLifecycle.Field.OBJECT_TYPE)
        || (use != null && KmipClients.namespaceOf(new Principal(use.principal())) != null);
  }

  /** After the destruction of a key or a version was canceled. Others may have taken its Names. */
  List<String> afterCancellation(KeyVersionName name) {
    StateQueries.KeyAnswer found = queries.key(name).value();
    if (found == null || found.version().metadata() == null) {
      return List.of();
    }
    KeyVersion version = found.version();
    return queries.history().namesBeforeDestruction(name.key(), version.number()).stream()
        .filter(each -> !VersionAttribute.namesIn(version.attributes()).contains(each))
        .map(each ->
            "another version has taken the Name \""
                + each
                + "\", so KMIP clients do not find this one by it.")
        .toList();
  }
}
