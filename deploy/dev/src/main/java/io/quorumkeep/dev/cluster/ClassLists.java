// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import io.quorumkeep.client.cli.QuorumkeepCli;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Files with the names of the classes that a node and a client command load. Any Java can make a
 * class archive from them, without running a node.
 */
record ClassLists(Path node, Path client) {
  private static final String RECORD = "-XX:DumpLoadedClassList=";

  static ClassLists in(Path folder) {
    return new ClassLists(folder.resolve("node.classes"), folder.resolve("client.classes"));
  }

  /** Watches a cluster at work. The node's list appears last. */
  void write(String classPath, List<String> jvmFlags) throws IOException, InterruptedException {
    Path draft = node.resolveSibling("draft.classes");
    new AotCacheTraining(classPath, jvmFlags, made -> List.of(RECORD + made))
        .run(
            draft,
            (cluster, leads) -> {
              if (leads) {
                watchCommand(classPath, cluster);
              }
            });
    makePortable(client);
    makePortable(draft);
    Files.move(draft, node, StandardCopyOption.ATOMIC_MOVE);
  }

  private void watchCommand(String classPath, LocalCluster cluster) throws InterruptedException {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of(RECORD + client, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    arguments.addAll(List.of("-cp", classPath, QuorumkeepCli.class.getName()));
    arguments.addAll(List.of("key", "create", "training/command", "--timeout=5m"));
    arguments.addAll(CommandRun.connection(cluster));
    try {
      JavaRun.complete(arguments, client.resolveSibling("client-classes.log"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run a client command", e);
    }
  }

  /** Keeps classes and lambdas, because other lines fit only the Java that wrote them. */
  private static void makePortable(Path list) throws IOException {
    Files.write(
        list,
        Files.readAllLines(list).stream()
            .map(line -> line.replaceFirst(" id: \\d+$", ""))
            .filter(line -> line.matches("[\\w/$]+|@lambda-.*"))
            .distinct()
            .sorted()
            .toList());
  }
}
