// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Each kind of change of members, at each step, with each fault on each node.
 *
 * <p>By default it runs the cases that once stopped a cluster, and a seeded share of the others.
 * {@code deploy/bin/verify members} runs all, or those that match a pattern.
 */
@Tag("slow")
@Isolated
@Tag("sweep")
class MemberChangeEnumerationTest {
  private static final String PATTERN = System.getProperty("quorumkeep.cases", "");
  private static final long SEED = Seeds.first();
  private static final int SHARE = Seeds.count(25);

  private static final int CASES_PER_CLUSTER = 25;

  /** A case mostly waits for timeouts. */
  private static final int AT_ONCE =
      Integer.getInteger("quorumkeep.parallel", 3 * Runtime.getRuntime().availableProcessors());

  private static final List<String> ALWAYS =
      List.of(
          // The winner has a joint entry in which a node is both voter and listener.
          "promote/123+4-1234/joint_on_all/isolation/n1",
          "promote/123+4-1234/joint_on_peer/isolation/n1",
          // A voter has not heard of the only candidate that can win.
          "replace_unseen/1234-134/done/crash/n1",
          // The new voter restarts at its promotion, and its vote is needed.
          "replace_lost/123+4-1234/joint_on_peer/crash/n4",
          "replace_lost/123+4-1234/joint_on_all/crash/n4",
          "one_to_three/1+23-12+3/joint_on_subject/crash/n2",
          // The only node that can win is asked for pre-votes by one that cannot.
          "replace_lost/123+4-1234/joint_on_subject/isolation/n2",
          // A voter that leaves is still needed, as a voter or as the only candidate.
          "two_to_one/12-1/joint_on_subject/mute/n2",
          "replace/1234-124/joint_on_subject/crash/n1",
          "leader_leaves_two/12-2/joint_on_leader/crash/n1",
          "leader_leaves_two/12-2/final_on_leader/isolation/n1",
          "leader_leaves/123-23/final_on_leader/crash/n2",
          // A leader that has given up its vote must step down.
          "leader_leaves/123-23/done/deaf/n2",
          // A node that a new leader has removed is added again.
          "remove/123-12/joint_on_all/isolation/n2",
          "remove_listener/123+4-123/joint_on_all/crash/n1",
          // One of two voters loses its disk.
          "one_to_three/12+3-123/joint_on_leader/empty_disk/n2",
          // The other does not know yet that the removal of a lost third voter is committed.
          "remove_lost/123-12/final_on_peer/empty_disk/n1");

  @TempDir private Path directory;

  @Test
  void givenChangeHeldAtAStep_whenAFaultHitsANode_thenAMajorityServesAndNothingIsLost() {
    List<MemberChangeCase> cases = choose(MemberChangeCase.all());
    List<String> failures = new CopyOnWriteArrayList<>();
    AtomicInteger started = new AtomicInteger();
    ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE);
    try {
      batches(cases).stream()
          .map(each ->
              CompletableFuture.runAsync(() -> run(each, started, cases.size(), failures), pool))
          .toList()
          .forEach(CompletableFuture::join);
    } finally {
      pool.shutdownNow();
    }

    System.out.println(cases.size() + " cases ran, and " + failures.size() + " failed");
    assertThat(cases).isNotEmpty();
    assertThat(failures).as("replay with: deploy/bin/verify members CASE").isEmpty();
  }

  private void run(
      List<MemberChangeCase> batch, AtomicInteger started, int total, List<String> failures) {
    Path files = directory.resolve(batch.get(0).toString().replace('/', '.'));
    try (MemberChangeTrial.Series series = new MemberChangeTrial.Series(files)) {
      for (MemberChangeCase each : batch) {
        int number = started.incrementAndGet();
        if (number % 50 == 0) {
          System.out.println("case " + number + " of " + total + ": " + each);
        }
        try {
          series.run(each);
        } catch (AssertionError | RuntimeException e) {
          System.out.println("FAILED " + each + ": " + e);
          failures.add(each + ": " + e);
        }
      }
    }
  }

  /** Cases of one change, which can share a cluster. */
  private static List<List<MemberChangeCase>> batches(List<MemberChangeCase> cases) {
    List<List<MemberChangeCase>> batches = new ArrayList<>();
    Map<String, List<MemberChangeCase>> open = new HashMap<>();
    for (MemberChangeCase each : cases) {
      String change = each.kind() + " " + each.change();
      if (!open.containsKey(change) || open.get(change).size() == CASES_PER_CLUSTER) {
        open.put(change, new ArrayList<>());
        batches.add(open.get(change));
      }
      open.get(change).add(each);
    }
    return batches;
  }

  private static List<MemberChangeCase> choose(List<MemberChangeCase> all) {
    System.out.println(all.size() + " cases, in the order of -Dquorumkeep.seed=" + SEED);
    List<MemberChangeCase> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, new Random(SEED));
    if (!PATTERN.isEmpty()) {
      // A name has "+" in it, and is its own pattern.
      Pattern pattern = Pattern.compile(PATTERN.replace("+", "\\+"));
      return shuffled.stream().filter(each -> pattern.matcher(each.toString()).find()).toList();
    }
    assertThat(all).map(MemberChangeCase::toString).containsAll(ALWAYS);
    return Stream.concat(
            all.stream().filter(each -> ALWAYS.contains(each.toString())),
            shuffled.stream().limit(SHARE))
        .distinct()
        .toList();
  }
}
