// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Members come, go, move and lose their disks, while another one is killed or paused. */
@Command(
    name = "members",
    mixinStandardHelpOptions = true,
    description =
        "Changes cluster membership repeatedly. During each change, it kills or pauses an"
            + " uninvolved node, which is the leader half of the time.")
final class MembershipTrials implements Callable<Integer> {
  private static final int USUAL_MINUTES = 5;
  private static final int FEWEST = 3;
  private static final int MOST = 5;
  private static final int RESERVES = 3;
  private static final int LATEST_TROUBLE_MS = 8_000;
  private static final int LONGEST_TROUBLE_MS = 4_000;

  /** Long, because nodes that start need the CPUs. */
  private static final Duration REST = Duration.ofMillis(150);

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "Time limit for starting trials. Default: ${DEFAULT-VALUE}")
  private int minutes = USUAL_MINUTES;

  @Option(
      names = "--trials",
      paramLabel = "N",
      description = "Maximum number of trials. Default: as many as there is time for")
  private int trials = Integer.MAX_VALUE;

  @Option(names = "--seed", paramLabel = "S", description = "Seed for changes and faults.")
  private long seed = 1;

  @Spec private CommandSpec spec = CommandSpec.create();

  /**
   * A change that is possible now.
   *
   * @param node the one concerned, which is in trouble enough
   */
  private record Change(String what, NodeProcess node, Runnable action) {}

  @Override
  public Integer call() throws IOException {
    PrintWriter news = spec.commandLine().getErr();
    Random random = new Random(seed);
    long end = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
    int done = 0;
    try (ChaosCluster chaosCluster = ChaosCluster.open(RESERVES, REST)) {
      MembershipDriver drill =
          new MembershipDriver(chaosCluster.cluster(), chaosCluster.client().admin());
      while (done < trials && System.nanoTime() < end) {
        done++;
        trial(chaosCluster.cluster(), drill, random, done, news);
      }
      drill.awaitVotes();
      spec.commandLine().getOut().println(done + " changes: " + chaosCluster.prove());
    }
    return 0;
  }

  private static void trial(
      LocalCluster cluster, MembershipDriver drill, Random random, int number, PrintWriter news) {
    List<NodeProcess> members = drill.members();
    Change change = choose(possible(cluster, drill, members, random), random);
    NodeFault fault = choose(List.of(NodeFault.values()), random);
    NodeProcess leader = cluster.leader();
    List<NodeProcess> others =
        members.stream().filter(member -> !member.equals(change.node())).toList();
    NodeProcess victim =
        others.contains(leader) && random.nextBoolean() ? leader : choose(others, random);
    Duration before = Duration.ofMillis(random.nextInt(LATEST_TROUBLE_MS));
    Duration lasting = Duration.ofMillis(random.nextInt(LONGEST_TROUBLE_MS));
    news.printf(
        Locale.ROOT,
        "%d: %s; after %d ms, %s%s is %s for %d ms%n",
        number,
        change.what(),
        before.toMillis(),
        victim.name(),
        victim.equals(leader) ? " (which leads)" : "",
        fault.name().toLowerCase(Locale.ROOT),
        lasting.toMillis());
    news.flush();
    CompletableFuture<Void> harm =
        CompletableFuture.runAsync(() -> {
          Await.pause(before);
          fault.strike(victim);
          Await.pause(lasting);
          fault.healFully(victim);
        });
    change.action().run();
    harm.join();
  }

  private static List<Change> possible(
      LocalCluster cluster, MembershipDriver drill, List<NodeProcess> members, Random random) {
    NodeProcess member = choose(members, random);
    List<Change> changes = new ArrayList<>();
    changes.add(new Change(member + " restarts", member, () -> drill.restart(member)));
    changes.add(new Change(member + " moves", member, () -> drill.move(member)));
    changes.add(new Change(member + " loses its disk", member, () -> drill.loseDisk(member)));
    if (members.size() > FEWEST) {
      changes.add(new Change(member + " leaves", member, () -> drill.remove(member)));
    }
    NodeProcess reserve = reserve(cluster, members);
    if (reserve != null) {
      changes.add(
          new Change(
              reserve + " replaces " + member, member, () -> drill.replace(member, reserve)));
      if (members.size() < MOST) {
        changes.add(new Change(reserve + " comes in", reserve, () -> drill.add(reserve)));
      }
    }
    return changes;
  }

  /** A node that is no member. If it was one before, it gets a new disk. */
  private static @Nullable NodeProcess reserve(LocalCluster cluster, List<NodeProcess> members) {
    return cluster.nodes().stream()
        .filter(node -> !members.contains(node))
        .findFirst()
        .map(node -> {
          node.loseDisk();
          return node;
        })
        .orElse(null);
  }

  private static <T> T choose(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }
}
