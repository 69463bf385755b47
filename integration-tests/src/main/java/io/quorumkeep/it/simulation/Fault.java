// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

/** Everything that can go wrong. A seed draws which of it does. */
enum Fault {
  /** A process ends between two events; what was not yet on disk may be lost, or not. */
  CRASH,
  /** A process is asked to stop, stops taking requests, and starts again. */
  RESTART,
  /** A write finds the disk full and the process ends. */
  DISK_FULL,
  /** Rows of a running node are put back or removed, as by bad memory. */
  ROWS_CHANGED_WHILE_RUNNING,
  /** Rows of a stopped node are put back or removed. */
  ROWS_CHANGED_WHILE_STOPPED,
  /** The same, by a writer who also recomputes the row digest. */
  ROWS_AND_DIGEST_CHANGED,
  /** Bad memory makes a running node apply key uses with the rights of the administrator. */
  USES_MISJUDGED,
  /** A node finds a corrupt block. */
  DISK_DAMAGED,
  /** Another node becomes leader, while entries are in progress. */
  LEADER_CHANGE,
  /** The leader's entries get nowhere and nobody says so, until another leads. */
  LEADER_STALLS,
  /** A deposed leader does not know it yet. */
  TWO_LEADERS,
  /** The word of a new role comes late. */
  ROLE_DELAYED,
  /** The log refuses an entry. */
  PROPOSAL_REFUSED,
  /** An entry is dropped and nobody knows. */
  PROPOSAL_LOST,
  /** An entry is committed, but whoever proposed it is told that it may not have been. */
  PROPOSAL_ANSWER_LOST,
  /** An entry of which nobody knows anything is committed long after. */
  COMMITTED_LATE,
  /** A leader had kept batches that reached the log by another way long ago, and proposes them. */
  BATCHES_AGAIN,
  /** Log entries's own stand between ours. */
  INDEX_GAP,
  /** A node applies much later than others. */
  APPLY_LAG,
  /** Nodes have used up their CPU quota, and their threads run only at the start of each period. */
  CPU_THROTTLED,
  /** A write of the epoch file fails, with or without its effect; the process may end over it. */
  EPOCH_FILE_FAILS,
  /** A node starts with an epoch file that is empty, or left by an abandoned formation. */
  EPOCH_FILE_LEFT_OVER,
  /** A node cannot give up its history now. */
  HISTORY_STAYS,
  /** A node behind gets a checkpoint of another instead of entries. */
  SNAPSHOT_INSTALLED,
  /** A call between nodes never leaves. */
  PEER_REFUSED,
  /** A call between nodes never arrives. */
  PEER_REQUEST_LOST,
  /** A call between nodes has its effect, but its response is lost. */
  PEER_ANSWER_LOST,
  /** A call between nodes arrives twice. */
  PEER_DUPLICATED,
  /** A call between nodes arrives late. */
  PEER_DELAYED,
  /** The wall clock of a node jumps, by seconds or by years. */
  CLOCK_JUMP,
  /** The topic takes records and does not say so. */
  TOPIC_ACK_LOST,
  /** The topic takes nothing for a while. */
  TOPIC_REFUSES,
  /** Records of a call that failed appear in the topic later, unless another writer came. */
  TOPIC_LATE_WRITE,
  /** The response to a client is lost. */
  CLIENT_ANSWER_LOST,
  /** A client sends one request to two nodes at once. */
  CLIENT_HEDGES,
  /** A client sends a request again that was answered long ago. */
  CLIENT_RETRIES_LATE
}
