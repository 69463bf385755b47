// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

/**
 * What a witness answers over HTTP.
 *
 * @param body ends with a line feed
 */
record WitnessResponse(int status, String body) {
  static final int OK = 200;
  static final int MALFORMED = 400;
  static final int UNSIGNED = 403;
  static final int UNKNOWN = 404;

  /** The body is the size that the witness has signed last. */
  static final int OTHER_SIZE = 409;

  /** The cluster was replaced. The body is the successor notice, signed by the witness. */
  static final int REPLACED = 410;

  static final int INCONSISTENT = 422;
  static final int UNAVAILABLE = 503;

  String contentType() {
    return status == OTHER_SIZE ? "text/x.tlog.size" : "text/plain; charset=utf-8";
  }
}
