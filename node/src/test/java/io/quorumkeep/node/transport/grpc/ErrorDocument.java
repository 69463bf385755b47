// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import io.quorumkeep.node.api.operations.ErrorCatalog;
import java.time.Duration;

/** Writes docs/reference/errors.md from the catalogue. */
final class ErrorDocument {
  private static final String START =
      """
      # Errors

      For everybody who writes programs against the API, and for whoever sees one of these reasons in a log, an audit
      record or on the command line.

      A node answers every failed request with a `google.rpc.Status` that holds a `google.rpc.ErrorInfo` with the domain
      `quorumkeep.io` and a `reason`. **Write your program against the reason, and not against the message:** the message
      is for people and may change, but a reason always keeps its meaning and its gRPC code. The Java client has the reason
      as `QuorumkeepException.reason()`, the command line prints it after `why:`.

      The status can hold more details:

      | detail | what it says |
      |---|---|
      | `google.rpc.BadRequest` | Which field of the request is wrong. The metadata of `ErrorInfo` has the same as `field`. |
      | `google.rpc.RetryInfo` | How long to wait before the next try. |
      | `google.rpc.RequestInfo` | The request id, even if the node made it up. The audit record and the log of the node have the same id. |

      **An error without an `ErrorInfo`** does not come from a node but from the connection: there was no connection, the
      client itself found that the deadline had passed, or the headers were too large. In most of these cases nobody can
      say whether the request took effect. Send it again with the same `request_id`: a change then takes effect only once.

      **Too large or too busy?** Both have the code `RESOURCE_EXHAUSTED`. A request that is too large has the reason
      `MESSAGE_TOO_LARGE`, and to wait does not help. If it is far larger than any limit, gRPC refuses it before the
      node sees it. Then there is no `ErrorInfo`, and the message begins with `gRPC message exceeds maximum size`.

      ## All reasons

      This table is made from `ErrorCatalog`, and `ErrorCatalogTest` compares the two. Run that test with
      `-Dquorumkeep.regenerate=true` to write this page again.

      | reason | code | retry after | meaning | what to do |
      |---|---|---|---|---|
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
          .append(" | ")
          .append(pause == null ? "" : pause.toMillis() + " ms")
          .append(" | ")
          .append(error.meaning())
          .append(" | ")
          .append(error.action())
          .append(" |\n");
    }
    return text.toString();
  }
}
