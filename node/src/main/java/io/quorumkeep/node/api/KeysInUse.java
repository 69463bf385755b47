// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.crypto.Entropy;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.OpenKey;
import io.quorumkeep.node.keys.material.ExpandedKeys;
import io.quorumkeep.node.keys.material.Materials;
import io.quorumkeep.node.keys.material.UseResult;
import io.quorumkeep.node.state.commit.RequestFailedException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Opens the material of keys for computations, and zeroizes it afterwards. */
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

  /** Keys on loan. Items that share a use share its key, which is opened only once. */
  final class Loan {
    private final Map<Long, KeyInUse> bySequence = new LinkedHashMap<>();

    /**
     * The key of a use, for the next item.
     *
     * @param number of the item among those that share the use, from 0
     * @throws RequestFailedException if this node does not compute right with such keys
     */
    KeyInUse keyOf(UseResult.Allowed use, int number) {
      KeyInUse key = bySequence.get(use.sequence());
      if (key == null) {
        materials.requireTested(use.key().algorithm());
        key = new KeyInUse(use, KeysInUse.this, KeyInUse.NonceSource.of(clusterId.get()));
        bySequence.put(use.sequence(), key);
      }
      key.beginItem(number);
      return key;
    }
  }

  /** Lends keys. A seal waits until the borrower returns, so that must be soon. */
  void lend(Consumer<Loan> borrower) {
    Loan loan = new Loan();
    var unused =
        materials.use(
            () -> {
              try {
                borrower.accept(loan);
                return loan;
              } finally {
                loan.bySequence.values().forEach(KeyInUse::close);
              }
            });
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
