// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Starts the cluster when a scenario first asks for it. JUnit closes it after the last one. */
final class CommonCluster implements ParameterResolver {
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == LocalCluster.class;
  }

  @Override
  public LocalCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
    LocalCluster cluster =
        context
            .getRoot()
            .getStore(Namespace.create(CommonCluster.class))
            .computeIfAbsent(Running.class, key -> Running.start(), Running.class)
            .cluster();
    // If an earlier scenario has left a node dead or sealed, this says so.
    cluster.awaitReady();
    return cluster;
  }

  private record Running(Path directory, LocalCluster cluster) implements AutoCloseable {
    static Running start() {
      try {
        Path directory = Files.createTempDirectory("quorumkeep-common-");
        return new Running(
            directory, ReusedJvms.cluster(directory, ClusterOptions.threeNodes()).start());
      } catch (IOException e) {
        throw new UncheckedIOException("cannot make a directory for the cluster", e);
      }
    }

    @Override
    public void close() throws IOException {
      cluster.close();
      LocalCluster.delete(directory);
    }
  }
}
