// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.domain.RejectionReason;
import java.util.concurrent.CompletableFuture;

/**
 * Adapts one HTTP protocol to the API gateway. The thread of all connections calls it, so it never
 * blocks.
 */
public interface ProtocolAdapter {
  /** What audit records and metrics call it. */
  String name();

  /** Whether a request is of this protocol. Its body has not come yet. */
  boolean takes(HttpCall call);

  /** Answers a request. What it throws or fails with comes to {@link #refusal}. */
  CompletableFuture<HttpApiResponse> answer(HttpCall call);

  /** The header that carries {@link HttpCall#requestId} in every response; empty for none. */
  default String requestIdHeader() {
    return "";
  }

  /** What the audit record of a refusal by this adapter calls a request. */
  default String callName(HttpCall call) {
    return call.verb() + " " + call.rawPath();
  }

  /** The reason in that record. */
  default RejectionReason reasonOf(HttpRefusal refusal) {
    return RejectionReason.INVALID_ARGUMENT;
  }

  /** An error as the clients of this protocol expect it. */
  HttpApiResponse refusal(HttpRefusal refusal);

  /** The same, for a protocol whose errors depend on the request. */
  default HttpApiResponse refusal(HttpCall call, HttpRefusal refusal) {
    return refusal(refusal);
  }
}
