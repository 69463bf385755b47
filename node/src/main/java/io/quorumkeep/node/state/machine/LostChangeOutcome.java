// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

/** What a restore did with one change that was lost. */
public enum LostChangeOutcome {
  /** It is in force again. */
  REPEATED,
  /** The restored state is as strict already, or what the change was about is lost too. */
  NEEDLESS,
  /** It forbids nothing, so it is not taken from a trail. An administrator may make it again. */
  LOST,
  /** It may forbid something that the restored state allows, and could not be repeated. */
  FAILED
}
