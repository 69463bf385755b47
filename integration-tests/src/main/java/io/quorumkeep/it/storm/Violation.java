// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

/** A guarantee that did not hold. */
record Violation(Check check, String detail) {
  enum Check {
    /** Every acknowledged change is in the trail and in the final state. */
    DURABILITY,
    /** Nothing is released after an acknowledged revocation. */
    REVOCATION,
    /** The audit order is a legal sequential history that respects real time. */
    LINEARIZABILITY,
    /** A version's material never changes, and its ciphertexts decrypt. */
    MATERIAL,
    /** The topic equals the trail, and has each release once. */
    TOPIC,
    /** All members have the same state. */
    REPLICAS,
    /** The cluster recovers without an operator, and the run exercised it. */
    PROGRESS
  }

  @Override
  public String toString() {
    return check + ": " + detail;
  }
}
