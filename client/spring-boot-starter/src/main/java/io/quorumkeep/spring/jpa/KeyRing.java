// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import jakarta.persistence.PersistenceException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The generations that the values of a searchable column may have. They share one row of the key
 * table, so each step of a {@link KeyReplacement} is one compare-and-set.
 *
 * @param generations the one that is written, and during a replacement one more
 */
record KeyRing(Phase phase, List<Generation> generations) {
  enum Phase {
    SINGLE,
    /** Lookups also find the next generation, which nobody writes yet. */
    NEXT,
    /** Lookups still find the previous generation. */
    PREVIOUS;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static KeyRing of(Generation only) {
    return new KeyRing(Phase.SINGLE, List.of(only));
  }

  static KeyRing parse(String text) {
    String[] words = text.split(" ", -1);
    if (words.length == 1) {
      return of(Generation.parse(text));
    }
    for (Phase phase : List.of(Phase.NEXT, Phase.PREVIOUS)) {
      if (words.length == 3 && words[1].equals(phase.word())) {
        return new KeyRing(phase, List.of(Generation.parse(words[0]), Generation.parse(words[2])));
      }
    }
    throw damaged();
  }

  static PersistenceException damaged() {
    return new PersistenceException(
        "a row of quorumkeep_column_key is damaged, or needs a newer release of the starter");
  }

  String text() {
    return generations.stream()
        .map(Generation::text)
        .collect(Collectors.joining(" " + phase.word() + " "));
  }

  Generation written() {
    return generations.get(0);
  }

  Generation other() {
    return generations.get(1);
  }

  List<String> ids() {
    return generations.stream().map(Generation::id).toList();
  }
}
