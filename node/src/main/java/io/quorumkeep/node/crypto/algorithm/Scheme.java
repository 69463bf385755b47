// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import java.util.Set;

/** One way to use keys of some kinds: a row of {@link SchemeRegistry}. */
public interface Scheme {
  /** What names this scheme. */
  SchemeId id();

  /** The number that stands in ciphertexts. It is permanent, and never given to another scheme. */
  default int number() {
    return id().number();
  }

  /** The name that standards give it, such as {@code AES-GCM}. */
  default String name() {
    return id().name();
  }

  /** The kinds of keys that it works with, by their labels. */
  default Set<String> keyLabels() {
    return id().keyLabels();
  }
}
