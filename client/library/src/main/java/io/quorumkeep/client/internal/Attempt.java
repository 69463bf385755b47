// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

/** One try to get a request answered. Its outcome is reported at most once. */
interface Attempt {
  /** In place of a node: none has the request yet, but one may still get it. */
  String ANY_NODE = "*";

  /** Stops waiting for the outcome. The request may take effect all the same. */
  void cancel();

  /** Whether {@link #cancel} resets a stream, although the call would end by itself. */
  default boolean resetsStream() {
    return false;
  }

  /** The node that may have received the request; empty if there is none. */
  String node();

  /** Learns the outcome of an attempt, on a thread that must not block. */
  interface Observer<A> {
    void answered(A response, String node);

    void failed(Throwable thrown, String node);
  }

  /** Starts the attempts of one call. */
  @FunctionalInterface
  interface Sender<A> {
    Attempt send(Route.Leg leg, long timeoutNanos, Observer<A> observer);
  }
}
