// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.find;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Which keys of a namespace are asked for: those that all its terms match. */
public final class KeyFilter {
  /** Characters of a filter. */
  public static final int MAX_LENGTH = 1_024;

  /** Matches every key. */
  public static final KeyFilter ALL = new KeyFilter(List.of(), /* hasExtendedName= */ false);

  private final List<FilterTerm> terms;
  private final boolean hasExtendedName;

  KeyFilter(List<FilterTerm> terms, boolean hasExtendedName) {
    this.hasExtendedName = hasExtendedName;
    this.terms = List.copyOf(terms);
  }

  /**
   * Reads a filter; an empty one matches every key.
   *
   * @param text terms joined by AND, as docs/guides/find.md has them; at most {@link #MAX_LENGTH}
   *     characters and 16 terms
   * @param namespace the one whose keys are asked for
   * @throws IllegalArgumentException if it is no filter: at which character, and what should be
   *     there
   */
  public static KeyFilter parse(String text, String namespace) {
    if (text.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "a filter may have at most " + MAX_LENGTH + " characters, not " + text.length());
    }
    return FilterParser.parse(text, namespace);
  }

  /** Whether it names a key or label in a way that needs {@link Feature#EXTENDED_NAMES}. */
  public boolean hasExtendedName() {
    return hasExtendedName;
  }

  /** Whether {@code key}, of that namespace, is asked for, apart from its versions. */
  public boolean matches(Key key) {
    for (FilterTerm term : terms) {
      if (!term.matches(key)) {
        return false;
      }
    }
    return true;
  }

  /** What the index lists every matching key under: a unique value first, then as written. */
  public List<IndexTerm> indexed() {
    return terms.stream()
        .flatMap(term -> Stream.ofNullable(term.indexed()))
        .sorted(Comparator.comparing(term -> !term.isUnique()))
        .toList();
  }

  /** The algorithms that the filter names. */
  public List<KeyAlgorithm> algorithms() {
    return terms.stream()
        .map(term -> term instanceof FilterTerm.Not not ? not.term() : term)
        .filter(FilterTerm.OfAlgorithm.class::isInstance)
        .map(term -> ((FilterTerm.OfAlgorithm) term).algorithm())
        .toList();
  }

  /** What the ids of all keys that match begin with; empty if that is not known. */
  public String prefix() {
    String longest = "";
    for (FilterTerm term : terms) {
      longest = term.prefix().length() > longest.length() ? term.prefix() : longest;
    }
    return longest;
  }
}
