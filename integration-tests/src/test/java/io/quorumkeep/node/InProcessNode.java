// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.node.cluster.healing.HealJournal;
import io.quorumkeep.node.cluster.healing.Quarantine;
import io.quorumkeep.node.crypto.Argon2Cost;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.runtime.time.TimeSource;
import io.quorumkeep.node.server.observability.HealthCheck;
import io.quorumkeep.node.server.setup.FencingHaltPolicy;
import io.quorumkeep.node.server.setup.NodeSettings;
import io.quorumkeep.node.server.setup.ResourceStack;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Runs a node in the JVM of a test. Unlike an {@link EmbeddedNode}, it takes an existing
 * configuration and data directory, and it can have peers. It has no operations port, and does not
 * heal. It skips the self-tests of algorithms, which each node in this JVM would repeat.
 */
public final class InProcessNode implements AutoCloseable {
  private final CompletableFuture<Void> halted = new CompletableFuture<>();
  private final FencingHaltPolicy fencing =
      new FencingHaltPolicy((reason, cause) ->
          halted.completeExceptionally(new IllegalStateException(reason, cause)));
  private final Node node;

  /**
   * Starts the node, and does not wait until it is ready.
   *
   * @param ahead how far its wall clock is ahead of the machine's
   */
  public InProcessNode(NodeConfig config, Duration ahead) {
    Path data = NodeSettings.dataDirectory(config);
    ResourceStack resources = new ResourceStack();
    try {
      node =
          Node.start(
              config,
              new Node.Context(
                  fencing,
                  resources,
                  new HealJournal(data),
                  new Quarantine(data),
                  new ShiftedTime(ahead),
                  Argon2Cost.RECOMMENDED,
                  /* selfTested= */ List.of(),
                  /* embedded= */ false));
    } catch (RuntimeException e) {
      try (resources) {
        throw e;
      }
    }
  }

  /** Waits until the node serves, and fails at once if it halts or is fenced. */
  public void awaitReady() {
    await()
        .atMost(ChaosInvariants.TIMEOUT)
        .untilAsserted(() -> {
          throwIfFailed();
          assertThat(
                  node.readiness().stream()
                      .filter(HealthCheck::required)
                      .map(check -> check.problem().get()))
              .containsOnly(Optional.empty());
        });
  }

  /** Stops the node, and throws if it had failed. */
  @Override
  public void close() {
    node.close();
    throwIfFailed();
  }

  private void throwIfFailed() {
    var unused = halted.getNow(null);
    fencing
        .fault()
        .ifPresent(fault -> {
          throw new IllegalStateException("the node is fenced: " + fault.description());
        });
  }

  private record ShiftedTime(Duration ahead) implements TimeSource {
    @Override
    public Instant now() {
      return Instant.now().plus(ahead);
    }

    @Override
    public long nanos() {
      return System.nanoTime();
    }
  }
}
