// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import java.math.BigDecimal;
import java.util.Locale;

/** Parses numbers and booleans in all the forms that people and YAML generators write. */
final class ScalarParser {
  private ScalarParser() {}

  /**
   * Reads {@code 1000}, {@code 1_000}, {@code 0x3e8} or {@code 1e+03}.
   *
   * @throws IllegalArgumentException if it is no whole number
   */
  static long whole(String text) {
    String digits = text.replace("_", "").toLowerCase(Locale.ROOT);
    if (digits.startsWith("0x")) {
      return Long.parseLong(digits.substring(2), 16);
    }
    if (digits.startsWith("0b")) {
      return Long.parseLong(digits.substring(2), 2);
    }
    try {
      return new BigDecimal(digits).longValueExact();
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException("not a whole number", e);
    }
  }

  /** Whether older YAML has another number here: {@code 010} is 8 to it, and 10 to newer YAML. */
  static boolean isDoubtful(String text) {
    return text.matches("0[0-7_]*[1-7][0-7_]+");
  }

  /**
   * Reads what YAML calls a boolean.
   *
   * @throws IllegalArgumentException if it is none
   */
  static boolean flag(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on" -> true;
      case "false", "no", "off" -> false;
      default -> throw new IllegalArgumentException("neither true nor false");
    };
  }
}
