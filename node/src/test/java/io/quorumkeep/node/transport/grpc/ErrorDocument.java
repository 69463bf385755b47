// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.quorumkeep.node.api.operations.ErrorCatalog;
import java.time.Duration;

/** Writes docs/reference/errors.md from the catalog. */
final class ErrorDocument {
  private static final String START =
      """
      # Errors

      For developers who use the API, and for anyone who sees one of these reasons in a log, an audit
      record or on the command line.

      A node answers every failed request with a `google.rpc.Status` that holds a `google.rpc.ErrorInfo` with the domain
      `quorumkeep.io` and a `reason`. **Match on the reason, not on the message:** the message
      is for people and may change, but a reason always keeps its meaning and its gRPC code. The Java client exposes the reason
      as `QuorumkeepException.reason()`, and the CLI prints it after `why:`.

      The status can hold more details:

      | detail | what it says |
      |---|---|
      | `google.rpc.BadRequest` | Which field of the request is wrong. Also available as `field` in the `ErrorInfo` metadata. |
      | `google.rpc.RetryInfo` | How long to wait before retrying. |
      | `google.rpc.RequestInfo` | The request ID, even if the node generated it. The audit record and the node's log have the same ID. |

      **An error without an `ErrorInfo`** does not come from a node but from the connection: there was no connection, the
      client itself found that the deadline had passed, or the headers were too large. In most of these cases nobody can
      say whether the request took effect. Retry with the same `request_id`, which makes the change idempotent.

      **Too large or too busy?** Both have the code `RESOURCE_EXHAUSTED`. A request that is too large has the reason
      `MESSAGE_TOO_LARGE`, and waiting does not help. If it is far larger than any limit, gRPC refuses it before the
      node sees it. Then there is no `ErrorInfo`, and the message begins with `gRPC message exceeds maximum size`.

      ## All reasons

      | reason | code | meaning | what to do |
      |---|---|---|---|
      """;

  private ErrorDocument() {}

  static String text() {
    StringBuilder text = new StringBuilder(START);
    for (ErrorCatalog error : ErrorCatalog.values()) {
      Duration pause = error.retryAfter();
      text.append("| `")
          .append(error.name())
          .append("` | ")
          .append(error.code())
          .append(pause == null ? "" : ", retry after " + pause.toMillis() + " ms")
          .append(" | ")
          .append(error.meaning())
          .append(" | ")
          .append(error.action())
          .append(" |\n");
    }
    return text.toString();
  }
}
