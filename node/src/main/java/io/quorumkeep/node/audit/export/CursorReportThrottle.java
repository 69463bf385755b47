// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import java.util.function.LongSupplier;

/**
 * Thins out the reports to a {@link ExportCursorListener}: every one costs a log entry, and the
 * next replaces it. One that came to nothing is made again, since at the bound of the outbox no
 * record follows that would bring another. Belongs to the publisher's thread.
 */
final class CursorReportThrottle {
  private final ExportCursorListener cursor;
  private final AuditPublisher.Drive drive;
  private final LongSupplier known;
  private long asked;
  private long reached;
  private boolean timed;

  /**
   * Begins with nothing to report.
   *
   * @param known how far the cluster knows the sink to be
   */
  CursorReportThrottle(
      ExportCursorListener cursor, AuditPublisher.Drive drive, LongSupplier known) {
    this.cursor = cursor;
    this.drive = drive;
    this.known = known;
  }

  /** The sink holds all up to {@code sequence}. Also to be called while nothing is new. */
  void reached(long sequence) {
    reached = sequence;
    if (reached - asked >= drive.settings().cursorRecords()) {
      flush();
    } else if (!timed && isNews()) {
      timed = true;
      drive
          .timer()
          .after(
              drive.settings().cursorInterval(),
              () ->
                  drive
                      .executor()
                      .execute(() -> {
                        timed = false;
                        flush();
                      }));
    }
  }

  void flush() {
    asked = reached;
    if (isNews()) {
      cursor.advance(reached);
    }
  }

  private boolean isNews() {
    return reached > known.getAsLong();
  }
}
