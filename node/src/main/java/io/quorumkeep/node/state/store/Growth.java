// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import io.quorumkeep.node.domain.Permission;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who can add rows of a kind, and what limits their number.
 *
 * @param writers what a caller needs to add one: a permission, or a phrase if none is needed
 */
public record Growth(String writers, Limit inAll, Limit forOnePrincipal) {
  /** There is one row, or a few, whatever callers do. */
  static final Growth FIXED = new Growth("the cluster", Limit.atMost(1), Limit.NO_CALLER);

  /**
   * A limit, as an operator reads it.
   *
   * @param exists false if the number of rows can grow until the disk is full
   */
  public record Limit(String text, boolean exists) {
    static final Limit NONE = new Limit("none", false);
    static final Limit NO_CALLER = new Limit("does not apply", true);

    static Limit atMost(int rows) {
      return new Limit(String.format(Locale.ROOT, "%,d", rows), true);
    }

    static Limit by(String rule) {
      return new Limit(rule, true);
    }

    /** There is a limit on some part of the rows, but not on all. */
    static Limit only(int rows, String part) {
      return new Limit("none; " + atMost(rows).text() + " " + part, false);
    }
  }

  /** Callers with this permission can add rows without any limit. */
  static Growth unlimited(Permission... writers) {
    return by(Limit.NONE, Limit.NONE, writers);
  }

  static Growth by(Limit inAll, Limit forOnePrincipal, Permission... writers) {
    return new Growth(
        Stream.of(writers).map(each -> "`" + each.text() + "`").collect(Collectors.joining(", ")),
        inAll,
        forOnePrincipal);
  }

  /** These rows exist only beside rows of another kind, so the limits of that kind apply. */
  static Growth with(String others, Growth growth) {
    return new Growth("comes with " + others, growth.inAll(), growth.forOnePrincipal());
  }

  public boolean isLimited() {
    return inAll.exists() && forOnePrincipal.exists();
  }
}
