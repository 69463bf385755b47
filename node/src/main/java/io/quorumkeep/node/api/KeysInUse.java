// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.commit.RequestFailedException;
import io.quorumkeep.node.crypto.Entropy;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.OpenKey;
import io.quorumkeep.node.use.ExpandedKeys;
import io.quorumkeep.node.use.Materials;
import io.quorumkeep.node.use.UseResult;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Opens the material of keys for one computation, and zeroizes it afterwards. */
public final class KeysInUse {
  private final Materials materials;
  private final ExpandedKeys expanded;
  private final Entropy entropy;
  private final Supplier<String> clusterId;

  public KeysInUse(Materials materials, Entropy entropy, Supplier<String> clusterId) {
    this.materials = materials;
    this.expanded = new ExpandedKeys(materials);
    this.entropy = entropy;
    this.clusterId = clusterId;
  }

  /**
   * A use that was allowed.
   *
   * @param number among the items that share its audit record, from 0
   */
  record Allowed(UseResult.Allowed use, int number) {}

  /**
   * Lends the keys of one request.
   *
   * @throws RequestFailedException if one does not open here
   */
  <A> A lend(List<Allowed> allowed, Function<List<KeyInUse>, A> borrower) {
    return materials.use(() -> lendOpen(allowed, borrower));
  }

  private <A> A lendOpen(List<Allowed> allowed, Function<List<KeyInUse>, A> borrower) {
    allowed.forEach(each -> materials.requireTested(each.use().key().algorithm()));
    KeyInUse.NonceSource nonces = KeyInUse.NonceSource.of(clusterId.get());
    List<KeyInUse> keys = allowed.stream().map(each -> new KeyInUse(each, this, nonces)).toList();
    try {
      return borrower.apply(keys);
    } finally {
      keys.forEach(KeyInUse::close);
    }
  }

  Materials materials() {
    return materials;
  }

  ExpandedKeys expanded() {
    return expanded;
  }

  OpenKey open(UseResult.Allowed use) {
    SecretBytes material = materials.openOrNull(use);
    if (material == null) {
      throw new RequestFailedException(materials.unopened(use.version()));
    }
    return new OpenKey(use.key().algorithm().label(), material, entropy);
  }

  Entropy entropy() {
    return entropy;
  }
}
