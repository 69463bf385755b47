// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.raft.ratis.ExplorerHistory.Failure;
import io.quorumkeep.raft.testing.TestCluster;
import io.quorumkeep.testing.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Searches histories with several faults for a violation of {@link RaftInvariants}; see {@code
 * deploy/bin/verify explore}. A seed fixes the script, but not the timing of Ratis's threads, so a
 * script may need several runs to fail again.
 */
@Tag("slow")
@Tag("sweep")
@Isolated
class ExplorerTest {
  private static final String SCRIPT = System.getProperty("quorumkeep.steps", "");
  private static final int MINUTES =
      Integer.parseInt(System.getProperty("quorumkeep.minutes", "0"));
  private static final Duration SHRINKING =
      Duration.ofMinutes(Integer.parseInt(System.getProperty("quorumkeep.shrinkMinutes", "4")));
  private static final int AT_ONCE = Integer.getInteger("quorumkeep.parallel", 4);
  private static final int EPISODES = 10;
  private static final int REPLAYS = 8;

  private final AtomicInteger histories = new AtomicInteger();

  @TempDir private Path directory;

  @Test
  void givenHistoriesWithSeveralFaults_whenEachStepIsChecked_thenTheInvariantsHold() {
    int count = SCRIPT.isEmpty() ? Seeds.count(48) : REPLAYS;
    long deadline = System.nanoTime() + Duration.ofMinutes(MINUTES).toNanos();
    AtomicInteger next = new AtomicInteger();
    List<Failure> failures = new CopyOnWriteArrayList<>();

    TestCluster.atOnce(
        Collections.nCopies(AT_ONCE, next),
        numbers -> {
          for (int i = numbers.getAndIncrement();
              MINUTES == 0 ? i < count : deadline - System.nanoTime() > 0;
              i = numbers.getAndIncrement()) {
            explore(Seeds.first() + i).ifPresent(failures::add);
          }
        });

    System.out.println(histories + " histories ran, and " + failures.size() + " failed");
    assertThat(histories).hasPositiveValue();
    assertThat(
            failures.stream()
                .min(Comparator.comparingInt(each -> each.script().size()))
                .map(this::shrink)
                .map(ExplorerTest::describe))
        .isEmpty();
  }

  private Optional<Failure> explore(long seed) {
    Optional<Failure> failure =
        run(SCRIPT.isEmpty() ? ScriptGenerator.draw(seed, EPISODES) : ExplorerStep.parse(SCRIPT));
    System.out.println(
        (SCRIPT.isEmpty() ? "seed " + seed : "the script")
            + failure.map(each -> " FAILED " + describe(each)).orElse(" passed"));
    return failure;
  }

  private Optional<Failure> run(List<ExplorerStep> script) {
    return ExplorerHistory.run(directory.resolve("history-" + histories.incrementAndGet()), script);
  }

  /** Leaves out ever smaller parts of the script, as long as the same invariant fails. */
  private Failure shrink(Failure found) {
    long deadline = System.nanoTime() + SHRINKING.toNanos();
    Failure shortest = found;
    for (int part = found.script().size() / 2; part > 0 && SCRIPT.isEmpty(); part /= 2) {
      int from = 0;
      while (from < shortest.script().size() && deadline - System.nanoTime() > 0) {
        System.out.println("shortening a script of " + shortest.script().size() + " steps");
        Optional<Failure> shorter = withoutOnePart(shortest, from, part);
        from += shorter.isPresent() ? 0 : AT_ONCE * part;
        shortest = shorter.orElse(shortest);
      }
    }
    return shortest;
  }

  private Optional<Failure> withoutOnePart(Failure failure, int from, int part) {
    int size = failure.script().size();
    List<Failure> again = new CopyOnWriteArrayList<>();
    TestCluster.atOnce(
        Stream.iterate(from, start -> start < size, start -> start + part).limit(AT_ONCE).toList(),
        start -> {
          List<ExplorerStep> script = new ArrayList<>(failure.script());
          script.subList(start, Math.min(size, start + part)).clear();
          run(script).filter(each -> each.kind().equals(failure.kind())).ifPresent(again::add);
        });
    return again.stream().min(Comparator.comparingInt(each -> each.script().size()));
  }

  private static String describe(Failure failure) {
    return failure.message()
        + "\n  deploy/bin/verify explore '-Dquorumkeep.steps="
        + ExplorerStep.format(failure.script())
        + "'";
  }
}
