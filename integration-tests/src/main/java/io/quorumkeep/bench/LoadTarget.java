// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.List;
import java.util.Map;

/** The system under load. */
interface LoadTarget extends AutoCloseable {
  /** Starts one call; the observer is told when it ends, on any thread. */
  void call(Call call);

  /** How many responses it has recorded so far, or -1 if it records none. */
  long recorded();

  /** Entries that its log has taken so far, or -1 if that is not known. */
  long entries();

  /** Its processes by name. */
  Map<String, Long> processes();

  /** How long its JVMs stood still so far to collect garbage; 0 if it has none. */
  default double collectorSeconds() {
    return 0;
  }

  /** How many bytes its nodes hold, for each kind of files; empty if that is not known. */
  default Map<String, Long> storedBytes() {
    return Map.of();
  }

  /** The processes that are worth a profile: one for each role. */
  default Map<String, Long> processesByRole() {
    return Map.of();
  }

  /** Audit records that are not known to be in the topic or file yet. */
  default long unpublished() {
    return 0;
  }

  /** How many nodes it has. */
  int nodes();

  /** Words for the table: what protects its connections. */
  Protection protection();

  @Override
  void close();

  /** What is switched on. */
  record Protection(boolean fsync, boolean tls, boolean peerTls) {}

  /** One call in flight. */
  @FunctionalInterface
  interface Call {
    void answered(int good, int bad);

    /** The call ended, and some of it was refused because there is too much to do. */
    default void answered(int good, int refused, int bad) {
      answered(good, refused + bad);
    }
  }

  /** Some errors, for a message when a run fails. */
  List<String> errors();
}
