// SPDX-License-Identifier: Apache-2.0
/**
 * Reports for auditors: what the cluster has on record for a period, by the requirements of a
 * standard.
 *
 * <p>Start at {@link io.quorumkeep.client.report.ReportGenerator}. It reads the state ({@code
 * ClusterInventory}), then shows each audit record once ({@code AuditTrailScanner}) to the tables
 * of each {@code EvidenceTopic}. A {@link io.quorumkeep.client.report.ReportFormat} writes the
 * result, and {@link io.quorumkeep.client.report.SignedReport} checks it.
 *
 * <p>Nothing here may print, or know the command line or the console: both use this package. No
 * sentence of a report may say that a requirement is met.
 */
@NullMarked
package io.quorumkeep.client.report;

import org.jspecify.annotations.NullMarked;
