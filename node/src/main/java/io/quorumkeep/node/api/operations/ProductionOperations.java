// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.governance.Visibility;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.domain.production.Finding;
import io.quorumkeep.node.domain.production.GapAcceptance;
import io.quorumkeep.node.domain.production.Safeguard;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.AcceptGapRequest;
import io.quorumkeep.v1.AcceptGapResponse;
import io.quorumkeep.v1.CheckClusterRequest;
import io.quorumkeep.v1.CheckClusterResponse;
import io.quorumkeep.v1.SafeguardResult;
import io.quorumkeep.v1.SafeguardState;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The operations of {@code ClusterService} for the production check. */
public final class ProductionOperations {
  /** Of each safeguard and state. The rest is counted. */
  private static final int MAX_LISTED = 20;

  private static final int MAX_GAP_LENGTH = 512;

  private ProductionOperations() {}

  /**
   * What these operations use on the node that takes the request.
   *
   * @param scans where long reads run
   */
  public record Dependencies(
      StateQueries queries, ClusterView cluster, Supplier<List<Finding>> check, Executor scans) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.longQuestion(
        CheckClusterRequest.getDefaultInstance(),
        CheckClusterResponse.getDefaultInstance(),
        request ->
            (visibility, deps) ->
                CompletableFuture.supplyAsync(() -> check(visibility, deps), deps.scans()));
    to.add(
        AcceptGapRequest.getDefaultInstance(),
        AcceptGapResponse.getDefaultInstance(),
        new AcceptGap());
    return to;
  }

  private static CheckClusterResponse check(Visibility visibility, Dependencies deps) {
    CheckClusterResponse.Builder response =
        CheckClusterResponse.newBuilder().setNode(deps.cluster().status().node());
    List<Finding> findings = deps.check().get();
    for (Safeguard safeguard : Safeguard.values()) {
      for (Finding.State state : Finding.State.values()) {
        List<Finding> alike =
            findings.stream()
                .filter(each -> each.safeguard() == safeguard && each.state() == state)
                .toList();
        List<Finding> listed =
            alike.stream().filter(each -> maySee(visibility, each)).limit(MAX_LISTED).toList();
        listed.forEach(each -> response.addResults(message(each)));
        int unlisted = alike.size() - listed.size();
        if (unlisted > 0) {
          String text =
              unlisted + " not listed, because there are too many or you may not read them";
          response.addResults(message(new Finding(safeguard, "…", state, text, null)));
        }
      }
    }
    return response.build();
  }

  /** Read-cluster alone does not reveal the names of grants, namespaces and keys. */
  private static boolean maySee(Visibility visibility, Finding finding) {
    String subject = finding.subject();
    return subject.isEmpty()
        || switch (finding.safeguard()) {
          case MEMBERS, TRUST, AUDIT_EXPORT, WARNINGS -> true;
          case DUAL_CONTROL ->
              visibility.mayRead(
                  Permission.GET_NAMESPACE_POLICY, ResourcePattern.allKeysOf(subject).text());
          case EXPIRY ->
              !subject.contains("/versions/")
                  || visibility.mayRead(
                      Permission.GET_KEY, subject.substring(0, subject.lastIndexOf("/versions/")));
          default ->
              visibility
                  .grants()
                  .allow(
                      visibility.principal(),
                      Permission.LIST_GRANTS,
                      ResourcePattern.EVERYTHING.text());
        };
  }

  private static SafeguardResult message(Finding finding) {
    SafeguardResult.Builder result =
        SafeguardResult.newBuilder()
            .setId(finding.id())
            .setState(SafeguardState.valueOf("SAFEGUARD_STATE_" + finding.state()))
            .setFinding(finding.text());
    if (finding.state() != Finding.State.OK) {
      result.setConsequence(finding.safeguard().consequence()).setFix(finding.safeguard().fix());
    }
    GapAcceptance acceptance = finding.acceptance();
    return (acceptance == null ? result : result.setAcceptance(message(acceptance))).build();
  }

  private static io.quorumkeep.v1.GapAcceptance message(GapAcceptance acceptance) {
    return io.quorumkeep.v1.GapAcceptance.newBuilder()
        .setPrincipal(acceptance.principal())
        .setReason(acceptance.reason())
        .setExpireTime(TimeMessages.of(acceptance.expiresAt()))
        .setAuditSequence(acceptance.sequence())
        .build();
  }

  private static final class AcceptGap
      implements Operation<AcceptGapRequest, AcceptGapResponse, Dependencies> {
    /** The list of safeguards belongs to the build, so the log must not depend on it. */
    @Override
    public AcceptGapRequest complete(AcceptGapRequest request, Dependencies deps) {
      if (Safeguard.ofGap(request.getGap()).isEmpty() || request.getGap().endsWith("…")) {
        throw RequestRejectedException.ofField(
            ErrorCatalog.INVALID_ARGUMENT,
            "gap",
            "name one gap as the check shows it; the safeguards are "
                + Arrays.stream(Safeguard.values())
                    .map(Safeguard::id)
                    .collect(Collectors.joining(", ")));
      }
      return request;
    }

    @Override
    public ParsedRequest.Change read(AcceptGapRequest request, Settled settled) {
      var unused = RequestFieldParser.text("gap", request.getGap(), MAX_GAP_LENGTH);
      if (RequestFieldParser.reason(request.getReason()).isBlank()) {
        throw RequestFieldParser.unset("reason");
      }
      if (!request.hasDuration()) {
        throw RequestFieldParser.unset("duration");
      }
      Duration duration = RequestFieldParser.duration("duration", request.getDuration());
      if (duration.isNegative() || duration.compareTo(GapAcceptance.LONGEST) > 0) {
        throw RequestRejectedException.ofField(
            ErrorCatalog.INVALID_ARGUMENT,
            "duration",
            "a gap can be accepted for at most 366 days");
      }
      return ParsedRequest.Testify.KEPT;
    }

    @Override
    public CompletableFuture<AcceptGapResponse> answer(
        AcceptGapRequest request, CommandOutcome outcome, Dependencies deps) {
      StateQueries queries = deps.queries();
      return queries.read(() ->
          AcceptGapResponse.newBuilder()
              .setAcceptance(
                  message(GapAcceptance.of(queries.keptRecords(outcome.sequence() - 1, 1).get(0))))
              .build());
    }
  }
}
