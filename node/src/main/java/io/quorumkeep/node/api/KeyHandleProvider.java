// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.MacSecret;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.PlaintextKey;
import io.quorumkeep.node.keys.material.ExpandedKeyCache;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.keys.material.KeyUseResult;
import io.quorumkeep.node.state.commit.RequestFailedException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Opens the material of keys for computations, and zeroizes it afterwards. */
public final class KeyHandleProvider {
  private final KeyMaterialService materials;
  private final ExpandedKeyCache expanded;
  private final EntropySource entropy;
  private final Supplier<String> clusterId;
  private final IntSupplier featureLevel;

  public KeyHandleProvider(
      KeyMaterialService materials,
      EntropySource entropy,
      Supplier<String> clusterId,
      IntSupplier featureLevel) {
    this.featureLevel = featureLevel;
    this.materials = materials;
    this.expanded = new ExpandedKeyCache(materials);
    this.entropy = entropy;
    this.clusterId = clusterId;
  }

  /** Keys on loan. Items that share a use share its key, which is opened only once. */
  final class Loan {
    private final Map<Long, KeyHandle> bySequence = new LinkedHashMap<>();

    /**
     * The key of a use, for the next item.
     *
     * @throws RequestFailedException if this node does not compute right with such keys
     */
    KeyHandle keyOf(KeyUseResult.Allowed use, CallKeyUses.Place place) {
      KeyHandle key = bySequence.get(use.sequence());
      if (key == null) {
        materials.requireTested(use.key().algorithm());
        key =
            new KeyHandle(
                use,
                place.use(),
                KeyHandleProvider.this,
                KeyHandle.NonceSource.of(clusterId.get()));
        bySequence.put(use.sequence(), key);
      }
      key.beginItem(place.number());
      return key;
    }
  }

  /** Lends keys. A seal waits until the borrower returns, so that must be soon. */
  void lend(Consumer<Loan> borrower) {
    Loan loan = new Loan();
    var unused =
        materials.use(() -> {
          try {
            borrower.accept(loan);
            return loan;
          } finally {
            loan.bySequence.values().forEach(KeyHandle::close);
          }
        });
  }

  int featureLevel() {
    return featureLevel.getAsInt();
  }

  KeyMaterialService materials() {
    return materials;
  }

  ExpandedKeyCache expanded() {
    return expanded;
  }

  PlaintextKey open(KeyUseResult.Allowed use, boolean macSecret) {
    SecretBytes material = materials.openOrNull(use, macSecret);
    if (material == null) {
      throw new RequestFailedException(materials.unopened(use.version()));
    }
    return new PlaintextKey(
        macSecret ? MacSecret.KEY_TYPE : use.key().algorithm().label(), material, entropy);
  }

  EntropySource entropy() {
    return entropy;
  }
}
