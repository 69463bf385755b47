// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyVersion;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the cluster has under the name that a key of Vault is to get.
 *
 * @param shared the versions whose numbers Vault has too
 * @param skipsVersions whether a restore makes its next version skip numbers
 */
record ClusterKey(Key key, NavigableMap<Integer, KeyVersion> shared, boolean skipsVersions) {
  /** A key has this label until its first copy is checked and has Vault's settings. */
  static final String UNFINISHED = "vault-migration-unfinished";

  /** Some versions came from files, so their HMAC secrets are not Vault's. */
  static final String OWN_MAC_SECRETS = "vault-hmac-secrets-missing";

  /** "VERSION-DIGEST" of the newest imported version. Without Vault, it tells keys apart. */
  static final String MATERIAL = "vault-material";

  private static final Set<String> MISSING = Set.of("KEY_NOT_FOUND", "KEY_VERSION_NOT_FOUND");

  static Optional<ClusterKey> find(QuorumkeepAdmin admin, String name, TransitKey original) {
    return get(admin, name)
        .map(found -> {
          ClusterKey existing =
              new ClusterKey(found.getKey(), new TreeMap<>(), found.hasNextVersion());
          int last = Math.min(original.latest(), existing.latest());
          for (int number = original.first(); number <= last; number++) {
            int version = number;
            get(admin, name + "/versions/" + version)
                .ifPresent(each -> existing.shared().put(version, each.getVersion()));
          }
          return existing;
        });
  }

  /** A key or a version, if it exists. */
  static Optional<GetKeyResponse> get(QuorumkeepAdmin admin, String name) {
    try {
      return Optional.of(admin.getKey(GetKeyRequest.newBuilder().setName(name).build()));
    } catch (QuorumkeepException e) {
      if (MISSING.contains(e.reason())) {
        return Optional.empty();
      }
      throw e;
    }
  }

  int latest() {
    return Math.max(key.getCurrentVersion(), key.getWaitingVersion());
  }

  boolean isUnfinished() {
    return key.containsLabels(UNFINISHED);
  }

  /** False for a version that was suspended, revoked or destroyed in the cluster. */
  boolean isActive(int version) {
    KeyVersion found = shared.get(version);
    return found != null
        && found.getState() == KeyState.KEY_STATE_ACTIVE
        && !found.hasScheduledDestructionTime();
  }
}
