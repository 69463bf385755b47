// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import java.util.Locale;

/**
 * The result of one check.
 *
 * @param subject what it is about, in a word or two
 * @param repair what to do; empty if there is nothing to do
 */
public record Finding(Level level, String subject, String text, String repair) {
  /** How bad it is. */
  public enum Level {
    GOOD("ok"),
    /** Worth knowing; the node works. */
    NOTICE("notice"),
    /** Must be repaired. */
    BROKEN("BROKEN");

    private final String word;

    Level(String word) {
      this.word = word;
    }
  }

  static Finding good(String subject, String text) {
    return new Finding(Level.GOOD, subject, text, "");
  }

  static Finding notice(String subject, String text, String repair) {
    return new Finding(Level.NOTICE, subject, text, repair);
  }

  static Finding broken(String subject, String text, String repair) {
    return new Finding(Level.BROKEN, subject, text, repair);
  }

  public boolean isBroken() {
    return level == Level.BROKEN;
  }

  /** As one line. */
  public String line() {
    return String.format(Locale.ROOT, "%-7s %-18s %s", level.word, subject, withRepair());
  }

  /** As one line without the level, for a message that has no columns. */
  public String sentence() {
    return subject + ": " + withRepair();
  }

  private String withRepair() {
    return text + (repair.isEmpty() ? "" : ". Repair: " + repair);
  }
}
