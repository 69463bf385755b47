// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import io.quorumkeep.audit.UseOperations;
import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.audit.Claim;
import io.quorumkeep.client.cli.audit.CoveredPeriod;
import io.quorumkeep.client.cli.audit.ExportedTrail;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.KeyUse;
import io.quorumkeep.v1.ListKeyUsesRequest;
import io.quorumkeep.v1.ListKeyUsesResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code key uses}: who used a key in a period, added up over all pages of the response. */
final class KeyUsesCommand {
  private static final int MAX_ROWS = 100_000;

  private final Map<List<Object>, KeyUse> all = new LinkedHashMap<>();

  private KeyUsesCommand() {}

  static CliCommand command() {
    return CliCommand.of(
            "uses",
            "Shows who used a key in a period: which version, for what, and how often.",
            "RECEIVED: the principal got the material. PROTECTS: a revocation would end this use.",
            "A compromise, a suspension or a destruction would end all of them.")
        .filling(ListKeyUsesRequest.getDefaultInstance())
        .about("KEY", ResourceNameExpander::key, CommonHelp.KEY)
        .field("--since", "start_time", "The start of the period. Default: all that is known.")
        .field("--until", "end_time", "The end of the period. Default: now.")
        .apply(ExportedTrail::withFlags)
        .does(invocation -> new KeyUsesCommand().run(invocation));
  }

  private ExitCode run(CommandContext invocation) throws IOException {
    ListKeyUsesRequest.Builder request = invocation.fill(ListKeyUsesRequest.newBuilder());
    ExitCode result =
        ExportedTrail.isQueried(invocation)
            ? ExportedTrail.read(
                invocation,
                request.hasStartTime() ? Times.instant(request.getStartTime()) : null,
                request.hasEndTime() ? Times.instant(request.getEndTime()) : null,
                record -> isUseOf(request.getName(), record),
                this::add)
            : ask(invocation, request);
    if (result == ExitCode.OK || (result == ExitCode.INCOMPLETE && !all.isEmpty())) {
      invocation.output().printAll(KeyUse.getDescriptor(), all.values().stream());
    }
    return result;
  }

  private ExitCode ask(CommandContext invocation, ListKeyUsesRequest.Builder request) {
    CoveredPeriod covered = new CoveredPeriod(invocation);
    Pages.of(
            token -> invocation.admin().listKeyUses(request.setPageToken(token).build()),
            ListKeyUsesResponse::getNextPageToken)
        .forEach(page -> {
          page.getUsesList().forEach(this::add);
          covered.scanned(page.getToSequence(), page.getEndSequence());
          covered.covered(page.getCoverage());
          if (page.hasHeldSinceTime()) {
            covered.heldSince(page.getHeldSinceTime());
          }
        });
    return covered.report(Claim.ofList(all.size()));
  }

  private static boolean isUseOf(String key, AuditRecord record) {
    return record.getResource().equals(key)
        && record.getDecision() == Decision.DECISION_ALLOWED
        && UseOperations.includes(record.getOperation());
  }

  private void add(AuditRecord record) {
    String operation = record.getOperation();
    KeyUse.Builder use =
        KeyUse.newBuilder()
            .setPrincipal(record.getPrincipal())
            .setVersion(record.getVersion())
            .setOperation(operation)
            .setReceived(UseOperations.RELEASING.contains(operation))
            .setProtects(UseOperations.PROTECTING.contains(operation))
            .setCount(1)
            .setFirstTime(record.getTime())
            .setLastTime(record.getTime())
            .setLastSequence(record.getSequence());
    record.getDetailsList().stream()
        .filter(detail -> detail.getName().equals("lease_ms"))
        .map(
            detail -> Times.instant(record.getTime()).plusMillis(Long.parseLong(detail.getValue())))
        .forEach(end -> use.setLeaseExpireTime(Times.timestamp(end)));
    add(use.build());
  }

  private void add(KeyUse use) {
    all.merge(
        List.of(use.getPrincipal(), use.getVersion(), use.getOperation()),
        use,
        KeyUsesCommand::sum);
    if (all.size() > MAX_ROWS) {
      throw new UsageException("the result has more than 100,000 rows: choose a shorter period");
    }
  }

  private static KeyUse sum(KeyUse earlier, KeyUse later) {
    if (earlier.getLastSequence() > later.getLastSequence()) {
      return sum(/* earlier= */ later, /* later= */ earlier);
    }
    KeyUse.Builder sum = later.toBuilder().setCount(earlier.getCount() + later.getCount());
    if (Times.instant(earlier.getFirstTime()).isBefore(Times.instant(later.getFirstTime()))) {
      sum.setFirstTime(earlier.getFirstTime());
    }
    if (Times.instant(earlier.getLeaseExpireTime())
        .isAfter(Times.instant(later.getLeaseExpireTime()))) {
      sum.setLeaseExpireTime(earlier.getLeaseExpireTime());
    }
    return sum.build();
  }
}
