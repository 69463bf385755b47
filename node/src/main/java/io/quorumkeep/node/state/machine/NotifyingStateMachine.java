// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.tls.CertificatePath;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * A state machine that notifies a listener after each entry.
 *
 * @param confirmed whether another voter agrees with the state. A diverged node must take no
 *     snapshot, because it would form a majority with the member that installs it
 * @param confirmation completes when another voter has computed the same state at an index
 */
public record NotifyingStateMachine(
    ReplicatedStateMachine inner,
    Runnable listener,
    BooleanSupplier confirmed,
    LongFunction<CompletableFuture<Void>> confirmation)
    implements ReplicatedStateMachine {
  @Override
  public LogPosition applied() {
    return inner.applied();
  }

  @Override
  public void apply(LogPosition position, ByteString entry) {
    inner.apply(position, entry);
    listener.run();
  }

  @Override
  public LogPosition checkpoint(Path directory) {
    return inner.checkpoint(directory);
  }

  @Override
  public boolean mayCheckpoint() {
    return confirmed.getAsBoolean();
  }

  @Override
  public CompletableFuture<Void> confirmCheckpoint(LogPosition position) {
    return confirmation.apply(position.index());
  }

  @Override
  public void verifyFile(Path file) {
    inner.verifyFile(file);
  }

  @Override
  public void verify(Path directory) {
    inner.verify(directory);
  }

  @Override
  public void restore(Path directory) {
    inner.restore(directory);
    listener.run();
  }

  @Override
  public void role(Role role, long term) {
    inner.role(role, term);
  }

  @Override
  public boolean isRevoked(String principal, CertificatePath path) {
    return inner.isRevoked(principal, path);
  }
}
