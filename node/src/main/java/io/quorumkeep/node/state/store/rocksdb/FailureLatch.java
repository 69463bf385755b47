// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store.rocksdb;

import io.quorumkeep.node.state.store.StoreException;
import io.quorumkeep.raft.HaltPolicy;
import io.quorumkeep.raft.ReplicaFaultException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Remembers the first failure: after it nothing that the store says can be relied on. */
final class FailureLatch {
  private final AtomicReference<@Nullable StoreException> first = new AtomicReference<>();

  private volatile @Nullable HaltPolicy haltPolicy;

  /** From now on, damage is also reported to this policy, once. */
  void reportDamageTo(HaltPolicy policy) {
    haltPolicy = policy.once();
  }

  /** Remembers {@code failure} unless one came before, and returns it to be thrown. */
  StoreException fail(StoreException failure) {
    ReplicaFaultException fault = ReplicaFaultException.find(failure);
    HaltPolicy policy = haltPolicy;
    if (fault != null && policy != null) {
      policy.halt("reading the store", fault);
    }
    first.compareAndSet(null, failure);
    return failure;
  }

  /** The same for a read, whose failure is permanent only if a file is damaged. */
  StoreException failRead(StoreException failure) {
    return ReplicaFaultException.find(failure) == null ? failure : fail(failure);
  }

  boolean isSet() {
    return first.get() != null;
  }

  void check() {
    StoreException failure = first.get();
    if (failure != null) {
      throw new StoreException("the store failed earlier: " + failure.getMessage(), failure);
    }
  }
}
