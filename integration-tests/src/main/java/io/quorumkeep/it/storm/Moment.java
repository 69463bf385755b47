// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import java.util.Locale;

/** The short moments that faults are aimed at. integration-tests/README.md describes them. */
enum Moment {
  JOIN,
  PROMOTION,
  REMOVAL,
  SNAPSHOT_INSTALL,
  HEAL,
  ERASURE,
  LEVEL_RAISE;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
