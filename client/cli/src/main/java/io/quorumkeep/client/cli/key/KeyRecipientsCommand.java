// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.Scans;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.audit.Claim;
import io.quorumkeep.client.cli.audit.CoveredPeriod;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.v1.KeyEvent;
import io.quorumkeep.v1.ListKeyEventsRequest;
import io.quorumkeep.v1.ListKeyEventsResponse;
import io.quorumkeep.v1.Recipient;
import java.util.ArrayList;
import java.util.List;

/** {@code key recipients}: who received a version, or any version of a key. */
final class KeyRecipientsCommand {
  private static final int MAX_ROWS = 100_000;
  private static final int MAX_VERSIONS = 100_000;

  private KeyRecipientsCommand() {}

  static CliCommand command() {
    return CliCommand.of(
            "recipients",
            "Shows who received a key or a version, how often, and the first and last time.",
            "COUNT: how often it got the key material. It is 0 if it only leased data keys.",
            "LEASE EXPIRE TIME: until when the principal may hold a data key of the version.")
        .about(
            "VERSION",
            ResourceNameExpander::keyOrVersion,
            "pay/card/3, pay/card for all versions, or a full name. A whole key also needs the"
                + " permission read-history.")
        .does(invocation ->
            ResourceNameExpander.isVersion(invocation.subject())
                ? ofVersion(invocation)
                : ofKey(invocation));
  }

  private static ExitCode ofVersion(CommandContext invocation) {
    CoveredPeriod covered = new CoveredPeriod(invocation);
    List<Recipient> found = Scans.recipients(invocation.admin(), invocation.subject(), covered);
    invocation.output().printAll(Recipient.getDescriptor(), found.stream());
    return covered.report(Claim.NO_OTHERS);
  }

  /** Prints nothing until every version has answered, so that a part never passes for all. */
  private static ExitCode ofKey(CommandContext invocation) {
    CoveredPeriod covered = new CoveredPeriod(invocation);
    List<Recipient> found = new ArrayList<>();
    List<Integer> versionOfEach = new ArrayList<>();
    for (int version : versions(invocation)) {
      CoveredPeriod part = new CoveredPeriod(invocation);
      String name = invocation.subject() + "/versions/" + version;
      for (Recipient recipient : Scans.recipients(invocation.admin(), name, part)) {
        found.add(recipient);
        versionOfEach.add(version);
      }
      if (found.size() > MAX_ROWS) {
        throw new UsageException("the result has more than 100,000 rows: name one version");
      }
      covered.include(part);
    }
    invocation.output().printAll(Recipient.getDescriptor(), found, "version", versionOfEach);
    return covered.report(Claim.NO_OTHERS);
  }

  /** Imports and restores skip numbers, so counting up to the current version would not do. */
  private static List<Integer> versions(CommandContext invocation) {
    ListKeyEventsRequest.Builder request =
        ListKeyEventsRequest.newBuilder().setName(invocation.subject());
    List<Integer> versions =
        Pages.of(
                token -> invocation.admin().listKeyEvents(request.setPageToken(token).build()),
                ListKeyEventsResponse::getNextPageToken)
            .flatMap(page -> page.getEventsList().stream())
            .map(KeyEvent::getVersion)
            .filter(version -> version > 0)
            .distinct()
            .limit(MAX_VERSIONS + 1L)
            .sorted()
            .toList();
    if (versions.size() > MAX_VERSIONS) {
      throw new UsageException("the key has more than 100,000 versions: name one of them");
    }
    return versions;
  }
}
