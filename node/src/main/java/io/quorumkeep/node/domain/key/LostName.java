// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value of the attribute Name that led to other material before a restore. It is reserved until
 * an administrator releases it.
 *
 * <p>An audit record lists Names with commas between them, so it cannot tell one Name with a comma
 * from two Names. Therefore each part between commas is reserved, and a Name is lost if all its
 * parts are.
 */
public record LostName(String namespace, String part) implements Comparable<LostName> {
  private static final Comparator<LostName> ORDER =
      Comparator.comparing(LostName::namespace).thenComparing(LostName::part);

  /** The parts of a Name, or of a list of them. */
  public static List<LostName> partsOf(String namespace, String name) {
    return Stream.of(name.split(",", -1)).map(part -> new LostName(namespace, part)).toList();
  }

  /** Refuses the first of some Names that is reserved; null if none is. */
  public static @Nullable Rejection refusal(
      String namespace, List<String> names, Predicate<LostName> isReserved) {
    for (String name : names) {
      if (partsOf(namespace, name).stream().allMatch(isReserved)) {
        return new Rejection(
            RejectionReason.LOSS_NOT_ACCEPTED,
            ("the Name \""
                    + name
                    + "\" led to a key that was lost in a restore. To use it for another key,")
                + (" run \"quorumkeep cluster accept-loss --release-name "
                    + namespace
                    + "/"
                    + name
                    + "\""));
      }
    }
    return null;
  }

  @Override
  public int compareTo(LostName other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return namespace + "/" + part;
  }
}
