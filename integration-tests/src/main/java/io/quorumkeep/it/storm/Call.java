// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

/**
 * A request with all its retries, as the caller saw it.
 *
 * @param start by {@link System#nanoTime}, as is {@code end}
 */
record Call(
    String requestId, Operation operation, String key, long start, long end, Result result) {
  enum Outcome {
    ACKNOWLEDGED,
    /** The cluster evaluated the request and said no. */
    REFUSED,
    /** An error that promises that the request had no effect and will have none. */
    FAILED,
    /** The request may take effect at any later time. */
    UNKNOWN
  }

  /**
   * The response or error. Fields that it lacks are 0 or empty.
   *
   * @param sequence of the audit record of a use
   * @param value the fingerprint of retrieved material, or a decrypted plaintext
   */
  record Result(Outcome outcome, String reason, int version, long sequence, String value) {
    static Result changed(int version) {
      return released(version, 0, "");
    }

    static Result released(int version, long sequence, String value) {
      return new Result(Outcome.ACKNOWLEDGED, "", version, sequence, value);
    }

    static Result error(Outcome outcome, String reason) {
      return new Result(outcome, reason, 0, 0, "");
    }
  }

  boolean is(Outcome outcome) {
    return result.outcome() == outcome;
  }

  boolean isRelease() {
    return operation.isUse() && is(Outcome.ACKNOWLEDGED);
  }

  String keyVersion() {
    return key + "/versions/" + result.version();
  }
}
