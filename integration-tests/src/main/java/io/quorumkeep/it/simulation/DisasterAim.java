// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

/** What an {@link Aim} is to an ordinary run. {@link DisasterScripts} has the scripts. */
enum DisasterAim {
  BUCKET_OUTAGE,
  BURST_OF_KEYS,
  ERASURE,
  DAMAGED_BASE,
  NEW_RECOVERY_KEY,
  WAIVER
}
