// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability.http;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A response, complete before its first byte is sent. */
public record PageResponse(int status, String contentType, byte[] body) {
  public static final int OK = 200;
  public static final int UNAVAILABLE = 503;
  static final int MALFORMED = 400;
  static final int NOT_FOUND = 404;
  static final int NOT_ALLOWED = 405;
  static final int BROKEN = 500;

  /** A page of plain text. */
  public static PageResponse text(int status, String text) {
    return new PageResponse(status, "text/plain; charset=utf-8", text.getBytes(UTF_8));
  }

  public static PageResponse notFound() {
    return text(NOT_FOUND, "not found\n");
  }
}
