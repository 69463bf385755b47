// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tries every scheme of the catalog once in the life of a process: known answers for those of
 * secret keys, and pairs of operations that must fit together for those of key pairs.
 *
 * <p>A thread in the background tries one scheme after the other, and whoever needs a kind of keys
 * before its turn has that kind tried at once. No kind is used before all of its schemes have
 * passed. SLH-DSA takes many seconds, so it is tried only when it is needed.
 *
 * <p>Safe from any thread.
 */
public final class AlgorithmSelfTest {
  private static final Logger LOG = LoggerFactory.getLogger(AlgorithmSelfTest.class);
  private static final String SLOW = "SLH-DSA";

  private final EntropySource entropy;
  private final Consumer<String> broken;
  private final List<Trial> trials;
  private final Map<String, List<Trial>> byLabel = new LinkedHashMap<>();
  private final Set<String> passed = ConcurrentHashMap.newKeySet();

  /**
   * Tries nothing yet.
   *
   * @param schemes usually {@link SchemeRegistry#all()}
   * @param broken is told which scheme failed, on the thread that tried it
   */
  public AlgorithmSelfTest(List<Scheme> schemes, EntropySource entropy, Consumer<String> broken) {
    this.entropy = entropy;
    this.broken = broken;
    this.trials = schemes.stream().map(Trial::new).toList();
    for (KeyKind kind : KeyKindRegistry.all()) {
      byLabel.put(
          kind.label(),
          trials.stream()
              .filter(trial -> trial.scheme.keyLabels().contains(kind.label()))
              .toList());
    }
  }

  /**
   * Tries the next quick scheme that was not tried yet.
   *
   * @return false if there was none
   */
  public boolean tryNext() {
    for (Trial trial : trials) {
      if (!trial.isSlow() && !trial.isDone()) {
        trial.passes();
        return true;
      }
    }
    return false;
  }

  /** Whether keys of a kind may be used. Tries its schemes now, if that was not done yet. */
  public boolean passes(String keyLabel) {
    if (passed.contains(keyLabel)) {
      return true;
    }
    boolean passes = byLabel.getOrDefault(keyLabel, List.of()).stream().allMatch(Trial::passes);
    if (passes) {
      passed.add(keyLabel);
    }
    return passes;
  }

  /** A scheme that is tried once; whoever comes meanwhile waits for the result. */
  private final class Trial {
    private final Scheme scheme;
    private boolean done;
    private boolean works;

    Trial(Scheme scheme) {
      this.scheme = scheme;
    }

    boolean isSlow() {
      return scheme.name().startsWith(SLOW);
    }

    synchronized boolean isDone() {
      return done;
    }

    synchronized boolean passes() {
      if (!done) {
        works = works();
        done = true;
        if (!works) {
          broken.accept("the self-test of " + scheme.name() + " failed");
        }
      }
      return works;
    }

    private boolean works() {
      try {
        if (!KnownAnswerVectors.check(scheme)) {
          PairwiseTest.check(scheme, entropy);
        }
        return true;
      } catch (RuntimeException | Error e) {
        LOG.error("self-test: {} does not work", scheme.name(), e);
        return false;
      }
    }
  }
}
