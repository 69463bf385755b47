// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.LoggerContext;
import io.quorumkeep.node.NodeSupervisor;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.raft.HaltPolicy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/**
 * Runs one node after another, as {@link NodeJvm} asks on standard input. The lines alternate. One
 * starts a node, and has its configuration file and its variables, separated by tabs. The next one
 * stops it, as SIGTERM would. A node that halts or fails ends the process, and so does the end of
 * the input.
 */
final class NodeJvmMain {
  /** The line that is printed after a node has stopped. */
  static final String IDLE = "this JVM is idle";

  private NodeJvmMain() {}

  public static void main(String[] arguments) throws IOException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<String> words = List.of(line.split("\t", -1));
      CompletableFuture<NodeSupervisor> node = new CompletableFuture<>();
      Thread supervisor = new Thread(() -> run(words, node), "supervisor");
      supervisor.setUncaughtExceptionHandler(
          (thread, failure) -> HaltPolicy.process().halt("running the node", failure));
      supervisor.start();
      if (input.readLine() == null) {
        break;
      }
      node.join().stop();
      // Each node installs a limit on log lines, which must not count those of the next node.
      ((LoggerContext) LoggerFactory.getILoggerFactory()).resetTurboFilterList();
      System.err.println(IDLE);
    }
    Runtime.getRuntime().halt(0);
  }

  private static void run(List<String> words, CompletableFuture<NodeSupervisor> started) {
    Map<String, String> variables = new TreeMap<>();
    for (String variable : words.subList(1, words.size())) {
      String[] parts = variable.split("=", 2);
      variables.put(parts[0], parts[1]);
    }
    NodeSupervisor node =
        NodeSupervisor.start(
            ConfigReader.read(Path.of(words.get(0)), variables), HaltPolicy.process());
    started.complete(node);
    try {
      node.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the node ran", e);
    }
  }
}
