// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.credential;

import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A request to change a credential, not yet evaluated. */
public sealed interface CredentialCommand {
  /** The lifetime if a request names none. */
  Duration USUAL_LIFETIME = Duration.ofDays(365);

  String id();

  /**
   * What a node settled for a new secret.
   *
   * @param material for {@link CredentialKey} if that node did not know the key yet
   */
  record Seed(Digest salt, @Nullable WrappedMaterial material) {}

  /** Makes a new secret. */
  sealed interface Issue extends CredentialCommand {
    Seed seed();
  }

  record Create(String id, Principal principal, Duration lifetime, Seed seed) implements Issue {}

  /**
   * Makes a new secret the current one.
   *
   * @param overlap how long the one before it goes on working
   */
  record Rotate(String id, Duration overlap, Seed seed) implements Issue {}

  record Prolong(String id, Duration lifetime) implements CredentialCommand {}

  record Revoke(String id, boolean previousOnly) implements CredentialCommand {}
}
