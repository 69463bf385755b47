// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.node.domain.Label;
import java.util.List;

/**
 * What was said of a namespace when it was declared. No rule looks at it: keys need no declaration.
 *
 * @param labels in the order of their names
 * @param declarer the principal whose limit it counts against; empty in a request
 */
public record NamespaceSettings(String description, List<Label> labels, String declarer) {
  /** Declared namespaces in a cluster. */
  public static final int MAX_DECLARED = 10_000;

  /** Those of one principal, so that it cannot lock the others out. */
  public static final int MAX_DECLARED_BY_ONE = 1_000;

  public static final int MAX_DESCRIPTION_LENGTH = 1_024;

  /** Few, because a page of a list has up to 1,000 namespaces. */
  public static final int MAX_LABELS = 8;

  public NamespaceSettings {
    labels = List.copyOf(labels);
  }

  public NamespaceSettings declaredBy(String principal) {
    return new NamespaceSettings(description, labels, principal);
  }
}
