// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.material;

import io.quorumkeep.node.crypto.LoginSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.credential.CredentialKey;
import io.quorumkeep.node.domain.credential.CredentialSecret;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.store.StateReader;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Derives the secrets of credentials, to show a new one or to check what a caller gives. */
public final class CredentialSecretDeriver {
  private final KeyMaterialService materials;
  private final StateReader state;

  public CredentialSecretDeriver(KeyMaterialService materials, StateReader state) {
    this.materials = materials;
    this.state = state;
  }

  /**
   * Settles what a new secret is derived from.
   *
   * @throws RequestFailedException if this node is sealed, and so could not show the secret
   */
  public Settled settle() {
    requireUnsealed();
    return Settled.ofNonce(
        new Digest(materials.randomBytes(Digest.LENGTH, byte[]::clone)),
        state.key(CredentialKey.NAME) != null
            ? null
            : materials.generate(
                CredentialKey.NAME, 1, CredentialKey.ALGORITHM, CredentialKey.USAGES));
  }

  /**
   * Lends a secret, and overwrites it afterwards.
   *
   * @return null if the entry that made its key is still being applied here
   * @throws RequestFailedException if the key does not open here
   */
  public <R> @Nullable R lend(CredentialSecret secret, Function<byte[], R> borrower) {
    requireUnsealed();
    Key key = state.key(CredentialKey.NAME);
    KeyVersion version = state.version(CredentialKey.NAME, secret.keyVersion());
    if (key == null || version == null) {
      return null;
    }
    return materials.use(() -> {
      try (SecretBytes material = open(key, version);
          SecretBytes derived = LoginSecrets.derive(material, secret.salt().bytes())) {
        return derived.lend(borrower);
      }
    });
  }

  /**
   * Checks that this replica has not lost the key of a secret whose entry it has applied.
   *
   * @throws RequestFailedException if it has, and so cannot tell a right secret from a wrong one
   */
  public void requireKey(CredentialSecret secret) {
    if (lend(secret, derived -> true) == null) {
      throw new RequestFailedException(RequestFailure.MATERIAL_UNREADABLE);
    }
  }

  private SecretBytes open(Key key, KeyVersion version) {
    SecretBytes material = materials.openOrNull(new KeyUseResult.Allowed(0, key, version));
    if (material == null) {
      throw new RequestFailedException(materials.unopened(version));
    }
    return material;
  }

  private void requireUnsealed() {
    if (materials.isSealed()) {
      throw new RequestFailedException(RequestFailure.SEALED);
    }
  }
}
