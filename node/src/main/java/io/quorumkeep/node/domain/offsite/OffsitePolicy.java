// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import io.quorumkeep.node.domain.ResourceId;
import java.util.List;

/**
 * Which copies must confirm a version before its first use.
 *
 * @param copies sorted; each is {@code archives/NAME} or {@code listeners/NODE}
 * @param required how many of them must confirm
 */
public record OffsitePolicy(List<String> copies, int required) {
  public static final String ARCHIVES = "archives/";
  public static final String LISTENERS = "listeners/";
  public static final int MAX_COPIES = 8;
  public static final OffsitePolicy NONE = new OffsitePolicy(List.of(), 0);

  public OffsitePolicy {
    copies = copies.stream().sorted().toList();
    if (copies.size() > MAX_COPIES || copies.stream().distinct().count() < copies.size()) {
      throw new IllegalArgumentException("name at most " + MAX_COPIES + " copies, each once");
    }
    for (String copy : copies) {
      if (!copy.startsWith(ARCHIVES) && !copy.startsWith(LISTENERS)) {
        throw new IllegalArgumentException("a copy must be archives/NAME or listeners/NODE");
      }
      ResourceId.check(copy.substring(copy.indexOf('/') + 1), "the name of a copy");
    }
    if (required > copies.size() || required < Math.min(1, copies.size())) {
      throw new IllegalArgumentException("require at least one copy, and no more than are named");
    }
  }

  /** Reads {@link #text}. The count defaults to 1. */
  public static OffsitePolicy parse(String text) {
    if (text.equals(NONE.text())) {
      return NONE;
    }
    String[] parts = text.split(":", 2);
    return new OffsitePolicy(
        List.of(parts[0].split(",", -1)), parts.length == 1 ? 1 : Integer.parseInt(parts[1]));
  }

  /** The form in proposals and audit records, such as {@code archives/main,listeners/n4:1}. */
  public String text() {
    return copies.isEmpty() ? "none" : String.join(",", copies) + ":" + required;
  }

  /** Whether some set of confirmations satisfies {@code next}, but not this policy. */
  public boolean isWeakenedBy(OffsitePolicy next) {
    long added = next.copies.stream().filter(copy -> !copies.contains(copy)).count();
    return Math.max(0, next.required - added) < required;
  }
}
