// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.InvalidMaterialException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Evaluates the cases of one file, and counts them. */
final class VectorResults {
  private final Map<String, Integer> unsupported = new TreeMap<>();
  private final List<String> failures = new ArrayList<>();
  private int passed;

  /** What a file says about a case. */
  enum Expected {
    VALID,
    INVALID,
    /** The case may be refused; if it is not, its result must be right. */
    ACCEPTABLE
  }

  /** Runs a case. */
  @FunctionalInterface
  interface Attempt {
    /** Whether the result is the one in the file. Refusing is told by an exception. */
    boolean isRight();
  }

  void evaluate(String name, Expected expected, Attempt attempt) {
    try {
      boolean right = attempt.isRight();
      count(name, right && expected != Expected.INVALID, right ? "was accepted" : "differs");
    } catch (InvalidCryptoInputException | InvalidMaterialException e) {
      count(name, expected != Expected.VALID, "was refused");
    } catch (UnsupportedVectorException e) {
      unsupported.merge(String.valueOf(e.getMessage()), 1, Integer::sum);
    } catch (RuntimeException e) {
      count(name, /* right= */ false, "ended with " + e);
    }
  }

  /** For verifications, which tell by a boolean: false is a refusal. */
  static boolean accepted(boolean verified) {
    if (!verified) {
      throw new InvalidCryptoInputException();
    }
    return true;
  }

  int passed() {
    return passed;
  }

  int unsupportedCases() {
    return unsupported.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** How many cases are unsupported for each reason. */
  Map<String, Integer> unsupported() {
    return unsupported;
  }

  /** What failed, and how. */
  List<String> failures() {
    return failures;
  }

  private void count(String name, boolean right, String otherwise) {
    if (right) {
      passed++;
    } else {
      failures.add(name + " " + otherwise);
    }
  }
}
