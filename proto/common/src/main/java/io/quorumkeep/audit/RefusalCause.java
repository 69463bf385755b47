// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Says in words why the grants refused a request. */
public final class RefusalCause {
  /** The details of a record that hold a cause, with the words before their values. */
  private static final Map<String, String> WORDS =
      Map.of(
          "denied_by", "denied by ",
          "missing_grant", "no grant allows ",
          "unmet_condition", "it does not meet the ");

  private RefusalCause() {}

  /** The cause in the details of a record; empty if they name none. */
  public static <D> String text(
      List<D> details, Function<D, String> name, Function<D, String> value) {
    return details.stream()
        .filter(detail -> WORDS.containsKey(name.apply(detail)))
        .map(detail -> WORDS.get(name.apply(detail)) + value.apply(detail))
        .collect(Collectors.joining("; "));
  }
}
