// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import java.util.Map;

/**
 * The response of a protocol adapter. The plane adds the headers that all answers have.
 *
 * @param body is overwritten when it was sent, so it must be of this answer alone
 */
public record HttpApiResponse(int code, Map<String, String> headers, byte[] body) {
  private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

  public static HttpApiResponse json(int code, byte[] body) {
    return new HttpApiResponse(code, JSON, body);
  }
}
