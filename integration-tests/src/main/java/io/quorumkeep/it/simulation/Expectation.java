// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.Message;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What a client knows about the response to its request, if the log allows it.
 *
 * @param isRight sees each successful response, and may remember it for later requests
 */
record Expectation(Input input, Predicate<Message> isRight) {
  static final Expectation NONE = new Expectation(Input.UNCHECKED, response -> true);
  static final Expectation REFUSAL = new Expectation(Input.FORGED, response -> false);

  /** What the request gives the key to work on. */
  enum Input {
    /** The computation must succeed. */
    VALID,
    /** It was changed after the cluster made it, so the computation must fail. */
    FORGED,
    /** The client did not know the key, or ignored what it is for. */
    UNCHECKED
  }

  static <A extends Message> Expectation of(Class<A> type, Predicate<A> isRight) {
    return new Expectation(Input.VALID, response -> isRight.test(type.cast(response)));
  }

  /** Any response is right, and a later request will check it. */
  static <A extends Message> Expectation remembering(Class<A> type, Consumer<A> remember) {
    return of(
        type,
        response -> {
          remember.accept(response);
          return true;
        });
  }
}
