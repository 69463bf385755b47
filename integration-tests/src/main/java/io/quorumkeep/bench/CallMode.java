// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

/** How requests travel: alone, many in a call, or on a stream. */
enum CallMode {
  /** One key a call. */
  UNARY(1),
  /** The plain methods of the Java client, with its defaults and a thread for each caller. */
  LIBRARY(1),
  BATCH10(10),
  BATCH64(64),
  BATCH100(100),
  /** One key a message on a bidirectional stream. */
  STREAM(1);

  private final int keysPerCall;

  CallMode(int keysPerCall) {
    this.keysPerCall = keysPerCall;
  }

  int keysPerCall() {
    return keysPerCall;
  }

  /** The shape in which another product does the same. */
  CallMode ofPeer() {
    return this == LIBRARY ? UNARY : this;
  }

  String label() {
    return name().toLowerCase(java.util.Locale.ROOT);
  }
}
