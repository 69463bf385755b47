// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How many records there were of some kind, with the first and the last. */
final class Count {
  private long total;
  private @Nullable Fact first;
  private @Nullable Fact last;

  void add(Fact fact) {
    total++;
    first = first == null ? fact : first;
    last = fact;
  }

  long total() {
    return total;
  }

  Optional<Fact> first() {
    return Optional.ofNullable(first);
  }

  Optional<Fact> last() {
    return Optional.ofNullable(last);
  }

  /** The sequences of the first and the last. */
  List<Long> records() {
    return Stream.concat(first().stream(), last().stream()).map(Fact::sequence).toList();
  }
}
