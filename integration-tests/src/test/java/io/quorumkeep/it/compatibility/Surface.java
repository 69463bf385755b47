// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * Something that others rely on, as lines of text.
 *
 * <p>Most lines are promises: each of them must still be there in every later build. A line such as
 * {@code X must Y} is a demand on whoever uses X: no later build may have a new one, unless X is
 * new as well.
 */
enum Surface {
  /** What programs are compiled against. */
  JAVA,
  /** The same for the Spring Boot starter and {@code quorumkeep-test}. */
  LIBRARIES,
  /** Messages and services, on the wire and in the store. */
  SCHEMA,
  /** Commands, what they take, and how they end. */
  COMMANDS,
  /**
   * Keys, reasons, metrics and audit records, as the handbook has them: tests hold it to the code.
   */
  HANDBOOK,
  /** What is served over HTTP. */
  ROUTES;

  private static final String DEMAND = " must ";

  /** The file of a released state that has its lines. */
  String file() {
    return name().toLowerCase(Locale.ROOT) + ".txt";
  }

  /** Those of the present build. */
  Set<String> lines() {
    return switch (this) {
      case JAVA -> JavaSurface.lines();
      case LIBRARIES -> LibrarySurface.lines();
      case SCHEMA -> SchemaSurface.lines();
      case COMMANDS -> CommandSurface.lines();
      case HANDBOOK -> HandbookSurface.lines();
      case ROUTES -> RouteSurface.lines();
    };
  }

  /** What breaks somebody who relied on {@code released}, in words. */
  static Set<String> breaks(Set<String> released, Set<String> present) {
    Set<String> breaks = new TreeSet<>();
    for (String line : released) {
      if (!line.contains(DEMAND) && !present.contains(line)) {
        breaks.add("gone or changed: " + line);
      }
    }
    for (String line : present) {
      int owner = line.indexOf(DEMAND);
      if (owner > 0 && !released.contains(line) && released.contains(line.substring(0, owner))) {
        breaks.add("newly asked for: " + line);
      }
    }
    return breaks;
  }
}
