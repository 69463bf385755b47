// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.v1.EncryptRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One request of a client, with all that is needed to send it again.
 *
 * @param name the key, and the version where one is meant
 * @param uses protecting operations, for a use of the current version; else 0
 * @param bytes to be protected, with them
 * @param request as it is sent; null for a retrieval, which has a way of its own
 */
record SimRequest(
    SimOperation operation,
    Principal principal,
    RequestId id,
    KeyVersionName name,
    long uses,
    long bytes,
    @Nullable Message request) {

  /**
   * One sending of a call.
   *
   * @param source names this attempt, and stands in the audit record if it is the one that counted
   * @param since the last sequence acknowledged to anybody when the call was first sent
   * @param sinceAttempt the last sequence acknowledged to anybody when this attempt was sent
   * @param timeout how long the node may take
   */
  record Attempt(SimRequest call, String source, long since, long sinceAttempt, Duration timeout) {}

  /** What it has as associated data; empty if it is no encryption. */
  String associatedData() {
    return request instanceof EncryptRequest asked ? asked.getAssociatedData().toStringUtf8() : "";
  }

  @Override
  public String toString() {
    return operation
        + " "
        + (request == null ? name : text(request))
        + (associatedData().isEmpty() ? "" : " for " + associatedData())
        + " by "
        + principal.uri().substring("spiffe://example.org/".length());
  }

  /** The text that protobuf makes of a message differs from one process to the next. */
  private static String text(Message request) {
    return request.getAllFields().entrySet().stream()
        .map(field -> field.getKey().getName() + "=" + text(field.getValue()))
        .collect(Collectors.joining(" ", "{", "}"));
  }

  private static String text(Object value) {
    return value instanceof Message message
        ? text(message)
        : value instanceof List<?> values
            ? values.stream().map(SimRequest::text).collect(Collectors.joining(",", "[", "]"))
            : value instanceof ByteString bytes ? bytes.size() + " bytes" : value.toString();
  }
}
