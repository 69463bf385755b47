// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.find;

import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One condition of a key filter. */
sealed interface FilterTerm {
  boolean matches(Key key);

  /** What the ids of all keys that match begin with; empty if that is not known. */
  default String prefix() {
    return "";
  }

  /** What the index lists every matching key under; null if there is no such thing. */
  default @Nullable IndexTerm indexed() {
    return null;
  }

  /** Only the index knows the versions of a key, so the search checks this term. */
  record HasAttribute(IndexTerm indexed) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return true;
    }
  }

  /** The term that matches exactly where {@code term} does not. */
  record Not(FilterTerm term) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return !term.matches(key);
    }
  }

  record InState(KeyState state) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return key.state() == state;
    }
  }

  record OfAlgorithm(KeyAlgorithm algorithm) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return key.algorithm() == algorithm;
    }
  }

  record HasLabel(String name) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return key.labels().stream().anyMatch(label -> label.name().equals(name));
    }
  }

  record LabelIs(String name, String value) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return key.labels().stream()
          .anyMatch(label -> label.name().equals(name) && label.value().equals(value));
    }

    @Override
    public IndexTerm indexed() {
      return IndexTerm.label(name, value);
    }
  }

  record CreatedBy(String principal) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return key.creator().equals(principal);
    }
  }

  record OwnedBy(String owner) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return key.attributes().owner().equals(owner);
    }

    @Override
    public @Nullable IndexTerm indexed() {
      return owner.isEmpty() ? null : IndexTerm.owner(owner);
    }
  }

  /** Created before {@code time}. */
  record CreatedBefore(Instant time) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return key.createdAt().isBefore(time);
    }
  }

  /** Created after {@code time}. */
  record CreatedAfter(Instant time) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return key.createdAt().isAfter(time);
    }
  }

  record Named(String id) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return key.name().key().equals(id);
    }

    @Override
    public String prefix() {
      return id;
    }
  }

  record NameBegins(String start) implements FilterTerm {
    @Override
    public boolean matches(Key key) {
      return key.name().key().startsWith(start);
    }

    @Override
    public String prefix() {
      return start;
    }
  }
}
