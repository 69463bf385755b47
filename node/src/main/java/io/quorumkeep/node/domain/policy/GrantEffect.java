// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

/** Whether a grant allows or denies. */
public enum GrantEffect {
  ALLOW(1),
  /** Wins over every allow. */
  DENY(2);

  private final int number;

  GrantEffect(int number) {
    this.number = number;
  }

  /** The number by which it is stored; permanent. */
  public int number() {
    return number;
  }
}
