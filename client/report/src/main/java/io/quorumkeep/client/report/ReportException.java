// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

/** A report, or the audit trail that one was to be made of, is not what was written. */
public final class ReportException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ReportException(String message) {
    super(message);
  }

  ReportException(String message, Throwable cause) {
    super(message, cause);
  }
}
