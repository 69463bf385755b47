// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import io.quorumkeep.dev.cluster.Checkout;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeLauncher;
import io.quorumkeep.node.Main;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Starts nodes in JVMs whose earlier node has stopped, because most of the cost of a start is
 * loading and compiling classes.
 *
 * <p>A node still has a process to itself, so a pause, a kill and a halt are real. The last two
 * cost a new JVM. A test of the {@code server} command, of SIGTERM, or of what a process has in its
 * memory uses {@link LocalCluster#create} instead.
 *
 * <p>The JVMs of a cluster with its own flags or native libraries end with that cluster. All other
 * clusters share theirs, which wait idle between scenarios and end with the JVM of the tests.
 */
public final class ReusedJvms implements NodeLauncher {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);
  private static final Pool SHARED = new Pool();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(SHARED::killAll, "end-node-jvms"));
  }

  private final boolean shares;
  private final Pool pool;
  private final List<Process> nodes = new ArrayList<>();

  private ReusedJvms(boolean shares) {
    this.shares = shares;
    this.pool = shares ? SHARED : new Pool();
  }

  /** Lays out a cluster in an empty directory; nothing runs yet. */
  public static LocalCluster cluster(Path directory, ClusterOptions options) {
    boolean shares =
        options.jvmFlags().isEmpty()
            && options.environment().keySet().stream().allMatch(ReusedJvms::isSetting);
    return LocalCluster.create(directory, options, new ReusedJvms(shares));
  }

  /** Whether a variable overrides the configuration file. All others belong to the process. */
  private static boolean isSetting(String variable) {
    return variable.startsWith("QUORUMKEEP_") && !variable.startsWith("QUORUMKEEP_LOG_");
  }

  @Override
  public synchronized Process start(ProcessBuilder server) throws IOException {
    List<String> words = server.command();
    List<String> command = new ArrayList<>(words.subList(0, words.indexOf(Main.class.getName())));
    Path target = Checkout.root().resolve("integration-tests/target");
    // An archive of classes stays valid if the class path only grows at its end.
    int classPath = command.indexOf("-cp") + 1;
    command.set(
        classPath, command.get(classPath) + File.pathSeparator + target.resolve("test-classes"));
    command.add(NodeJvmMain.class.getName());

    Map<String, String> environment = new TreeMap<>();
    List<String> settings = new ArrayList<>();
    server
        .environment()
        .forEach((name, value) -> {
          if (isSetting(name)) {
            settings.add(name + "=" + value);
          } else {
            environment.put(name, value);
          }
        });
    // The libraries that inject faults read their orders from the working directory.
    Kind kind = new Kind(command, environment, shares ? target.toFile() : server.directory());
    String config = words.get(words.indexOf("--config") + 1);
    Process node = pool.run(kind, config, settings, server.redirectOutput().file().toPath());
    nodes.add(node);
    return node;
  }

  /** A node that does not stop in time, such as a paused one, is left for the cluster to kill. */
  @Override
  public synchronized void release() {
    if (shares) {
      nodes.forEach(Process::destroy);
    } else {
      pool.killAll();
    }
    CompletableFuture.allOf(
            nodes.stream().map(Process::onExit).toArray(CompletableFuture<?>[]::new))
        .thenApply(unused -> true)
        .completeOnTimeout(false, STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  /** What cannot change once a JVM runs. */
  private record Kind(List<String> command, Map<String, String> environment, File directory) {
    NodeJvm start() throws IOException {
      ProcessBuilder builder = new ProcessBuilder(command).directory(directory);
      builder.environment().clear();
      builder.environment().putAll(environment);
      return new NodeJvm(builder);
    }
  }

  /** It has no more living JVMs of a kind than nodes of that kind have run at the same time. */
  private static final class Pool {
    private final Map<Kind, List<NodeJvm>> jvms = new HashMap<>();

    synchronized Process run(Kind kind, String config, List<String> settings, Path output)
        throws IOException {
      List<NodeJvm> ofKind = jvms.computeIfAbsent(kind, unused -> new ArrayList<>());
      NodeJvm jvm = ofKind.stream().filter(NodeJvm::isIdle).findFirst().orElse(null);
      if (jvm == null) {
        jvm = kind.start();
        ofKind.add(jvm);
      }
      return jvm.run(config, settings, output);
    }

    synchronized void killAll() {
      jvms.values().forEach(ofKind -> ofKind.forEach(NodeJvm::kill));
    }
  }
}
