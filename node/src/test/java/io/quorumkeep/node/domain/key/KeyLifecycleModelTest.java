// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import static io.quorumkeep.node.domain.key.KeyFixtures.ALICE;
import static io.quorumkeep.node.domain.key.KeyFixtures.NAME;
import static io.quorumkeep.node.domain.key.KeyFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.key.LifecycleStep.Op;
import io.quorumkeep.testing.Sweep;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * More than a million random commands, each evaluated by the code and by {@link KeyLifecycleModel}:
 * the answer is the same to the reason, and afterwards every state, date, count and deadline is. A
 * failure names its seed and all steps.
 */
class KeyLifecycleModelTest {
  private static final int LIVES = 2_200;
  private static final int STEPS = 60;

  @Sweep
  void givenAnyLife_whenLivedByCodeAndModel_thenTheyAgreeOnAllOfIt(long seed) {
    Random random = new Random(seed);
    Set<String> seen = new TreeSet<>();

    List<String> wanted = wanted();
    // Some seeds need more lives to reach the rarest pairs.
    for (int life = 0; life < LIVES || (life < 10 * LIVES && !seen.containsAll(wanted)); life++) {
      live(random, seen, "seed " + seed + ", life " + life);
    }

    assertThat(seen).containsAll(wanted);
  }

  private static void live(Random random, Set<String> seen, String what) {
    KeyLifecycleModel model = new KeyLifecycleModel();
    RandomLifecycle life = new RandomLifecycle(random, model);
    Real real = new Real();
    List<String> steps = new ArrayList<>();
    long now = NOON.toEpochMilli();
    for (int i = 0; i < STEPS; i++) {
      now = life.later(now);
      LifecycleStep step = life.next(now);
      steps.add(now + " " + step);
      String state = step.version() == 0 ? model.state() : "v " + model.stateOf(step.version());
      seen.add(state + " " + step.op());
      String expected = model.tries(now, step);
      String actual = triedBy(real, now, step, what, steps);
      KeyStateText text = new KeyStateText();
      model.describe(text);
      if (!actual.equals(expected)
          || !real.text().equals(text.toString())
          || !real.deadlines().equals(texts(model.deadlines()))) {
        assertThat(actual + "\n" + real.text() + "\n" + real.deadlines())
            .as("%s after %s", what, String.join("\n", steps))
            .isEqualTo(expected + "\n" + text + "\n" + texts(model.deadlines()));
      }
    }
  }

  private static String triedBy(
      Real real, long now, LifecycleStep step, String what, List<String> steps) {
    try {
      return real.tries(Instant.ofEpochMilli(now), step);
    } catch (RuntimeException e) {
      throw new AssertionError(what + " after " + String.join("\n", steps), e);
    }
  }

  private static Set<String> texts(List<KeyLifecycleModel.Deadline> all) {
    Set<String> texts = new TreeSet<>();
    all.forEach(deadline -> texts.add(deadline.toString()));
    return texts;
  }

  /** Every state and every command, of the key and of one version. */
  private static List<String> wanted() {
    List<String> pairs = new ArrayList<>();
    List<String> states = new ArrayList<>(List.of(KeyLifecycleModel.NONE));
    for (KeyState state : KeyState.values()) {
      states.add(state.name());
    }
    Set<Op> ofVersionsOnly =
        Set.of(Op.USE_VERSION, Op.USE_COMPROMISED, Op.DUE_WARN, Op.DUE_DEACTIVATE);
    Set<Op> ofKeysOnly =
        Set.of(
            Op.CREATE, Op.ACTIVATE, Op.ROTATE, Op.UPDATE, Op.USE, Op.DUE_ACTIVATE, Op.DUE_ROTATE);
    for (String state : states) {
      for (Op op : Op.values()) {
        if (!ofVersionsOnly.contains(op)) {
          pairs.add(state + " " + op);
        }
        if (!ofKeysOnly.contains(op)) {
          pairs.add("v " + state + " " + op);
        }
      }
    }
    return pairs;
  }

  /** The code, with what the state machine does around it. */
  private static final class Real {
    private final TreeMap<Integer, KeyVersion> versions = new TreeMap<>();
    private final TreeMap<Integer, Usage> usages = new TreeMap<>();
    private @Nullable Key key;
    private int furtherSteps;

    String tries(Instant now, LifecycleStep step) {
      if (step.isUse()) {
        return use(now, step);
      }
      KeyVersion named = versions.get(step.version());
      KeyDecision decision =
          step.isDue()
              ? ScheduledActionDecider.decide(key, named, step.due(), now)
              : KeyDecider.decide(key, named, step.command(NAME), now, ALICE);
      if (decision instanceof KeyDecision.Rejected rejected) {
        return rejected.rejection().reason().name();
      }
      ((KeyDecision.Accepted) decision).events().forEach(this::fold);
      if (Objects.requireNonNull(key).isUnfinished()) {
        // The model destroys all versions at once. The code needs further steps if there are many.
        furtherSteps++;
        return tries(now, new LifecycleStep(Op.DUE_DESTROY, 0, 0, 0, null, 0));
      }
      return KeyLifecycleModel.OK;
    }

    private String use(Instant now, LifecycleStep step) {
      boolean byNumber = step.op() != Op.USE;
      int number = byNumber || key == null ? step.version() : key.currentVersion();
      Rejection no =
          KeyUseRules.check(
              key,
              versions.get(number),
              KeyUseKind.retrievalOf(byNumber ? 1 : 0),
              step.op() == Op.USE_COMPROMISED,
              now);
      if (no != null) {
        return no.reason().name();
      }
      Key used = Objects.requireNonNull(key);
      Usage usage = usageOf(number);
      Rejection exhausted =
          byNumber ? null : used.attributes().budget().check(usage, step.number(), step.bytes());
      if (exhausted != null) {
        return exhausted.reason().name();
      }
      Usage after = usage.plusOne(now, 1, byNumber ? 0 : step.number(), step.bytes());
      usages.put(number, after);
      KeyDecider.afterUse(used, number, after, now).forEach(this::fold);
      return KeyLifecycleModel.OK;
    }

    private Usage usageOf(int number) {
      return usages.getOrDefault(number, Usage.NONE);
    }

    private void fold(KeyEvent event) {
      IntStream destroyed = KeyEvolution.versionsDestroyed(key, event);
      key = KeyEvolution.evolve(key, event);
      if (event.version() > 0) {
        versions.put(
            event.version(), KeyEvolution.evolveVersion(versions.get(event.version()), event));
      }
      destroyed.forEach(number -> {
        KeyVersion version = Objects.requireNonNull(versions.get(number));
        if (version.state() != KeyState.DESTROYED) {
          versions.put(number, KeyEvolution.evolveVersion(version, event));
        }
      });
    }

    Set<String> deadlines() {
      Set<String> all = new TreeSet<>();
      KeyDeadline.of(key).forEach(deadline -> all.add(text(deadline)));
      versions
          .values()
          .forEach(version ->
              KeyDeadline.of(NAME, version).forEach(deadline -> all.add(text(deadline))));
      return all;
    }

    private static String text(KeyDeadline deadline) {
      return "DUE_"
          + deadline.kind()
          + " v"
          + deadline.version()
          + " at "
          + deadline.at().toEpochMilli();
    }

    String text() {
      KeyStateText text = new KeyStateText();
      if (key != null) {
        text.of(key);
      }
      versions.values().forEach(version -> text.of(version, usageOf(version.number())));
      return key == null || furtherSteps == 0
          ? text.toString()
          : text.toString()
              .replaceFirst(" at " + key.revision(), " at " + (key.revision() - furtherSteps));
    }
  }
}
