// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.console;

import com.google.rpc.Code;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.report.ComplianceStandard;
import io.quorumkeep.client.report.ReportException;
import io.quorumkeep.client.report.ReportFormat;
import io.quorumkeep.client.report.ReportGenerator;
import io.quorumkeep.client.report.ReportPeriod;
import io.quorumkeep.client.report.ReportScope;
import io.quorumkeep.http.HttpRefusal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** Answers {@code GET /console/report} with a signed report, as {@code quorumkeep report} makes. */
final class ReportRoute implements Function<BrowserRequest, ResponseBody> {
  private static final Set<String> PARAMETERS =
      Set.of("standard", "requirement", "from", "to", "namespace", "format");

  /** Each reads the whole trail, and is in memory until it is sent. */
  private static final int REPORTS_AT_ONCE = 2;

  private final Semaphore places = new Semaphore(REPORTS_AT_ONCE);
  private final ReportGenerator reporter;

  ReportRoute(QuorumkeepAdmin admin, String principal) {
    this.reporter = new ReportGenerator(admin, principal, progress -> {});
  }

  @Override
  public ResponseBody apply(BrowserRequest request) {
    request
        .query()
        .forEach((name, values) -> {
          if (!PARAMETERS.contains(name) || values.size() != 1) {
            throw HttpRefusal.invalid(name, "unknown or repeated report parameter");
          }
        });
    if (!places.tryAcquire()) {
      throw refusal(Code.UNAVAILABLE, "OVERLOADED", "other reports are being generated; try again");
    }
    try {
      ReportFormat format = ReportFormat.of(parameter(request, "format", "json"));
      return new ResponseBody(format.mediaType(), reporter.signed(scope(request), format).file());
    } catch (IllegalArgumentException e) {
      throw HttpRefusal.invalid("", String.valueOf(e.getMessage()));
    } catch (ReportException e) {
      throw refusal(Code.DATA_LOSS, "TRAIL_BROKEN", String.valueOf(e.getMessage()));
    } finally {
      places.release();
    }
  }

  private static ReportScope scope(BrowserRequest request) {
    String namespace = parameter(request, "namespace", "");
    return new ReportScope(
        ComplianceStandard.of(parameter(request, "standard", ComplianceStandard.ALL.id())),
        parameter(request, "requirement", ""),
        ReportPeriod.between(parameter(request, "from", ""), parameter(request, "to", "")),
        namespace.isEmpty() ? "" : "namespaces/" + namespace,
        ReportScope.USUAL_LINES);
  }

  private static String parameter(BrowserRequest request, String name, String usual) {
    return request.query().getOrDefault(name, List.of(usual)).get(0);
  }

  private static HttpRefusal refusal(Code code, String reason, String message) {
    return new HttpRefusal(HttpRefusal.status(code, reason, message, Map.of()));
  }
}
