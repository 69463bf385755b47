// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.history.GrantOverrides;
import io.quorumkeep.node.domain.policy.KnownCallers;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.node.state.query.history.ChangeSimulator;
import io.quorumkeep.node.state.query.history.GrantDryRun;
import io.quorumkeep.node.state.query.history.HistoryQueries;
import io.quorumkeep.node.state.query.history.HistoryQueries.Range;
import io.quorumkeep.node.state.query.history.RefusedUses;
import io.quorumkeep.v1.ChangeValidation;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.DryRunChangesRequest;
import io.quorumkeep.v1.DryRunChangesResponse;
import io.quorumkeep.v1.PlannedChange;
import io.quorumkeep.v1.ValidateChangesRequest;
import io.quorumkeep.v1.ValidateChangesResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The operations of {@code PlanService}. */
public final class PlanOperations {
  private static final int MAX_CHANGES = 1_000;

  private PlanOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(HistoryQueries history, ClusterView cluster) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.longQuestion(
        ValidateChangesRequest.getDefaultInstance(),
        ValidateChangesResponse.getDefaultInstance(),
        request -> {
          check(request.getChangesList());
          return (visibility, deps) ->
              deps.history()
                  .simulate(
                      visibility,
                      simulator -> validate(request, simulator, deps.cluster().callers()))
                  .thenApply(RequestRejectedException::valueOf);
        });
    to.longQuestion(
        DryRunChangesRequest.getDefaultInstance(),
        DryRunChangesResponse.getDefaultInstance(),
        request -> {
          check(request.getChangesList());
          List<ParsedRequest.Change> changes =
              request.getChangesList().stream().map(PlanOperations::parseAccessChange).toList();
          Duration period = RequestFieldParser.duration("period", request.getPeriod());
          if (period.isNegative() || period.isZero()) {
            throw invalid("period", "period must be positive");
          }
          PageRequest page = PageRequest.of(request, 0, request.getPageToken());
          Range range = HistoryOperations.range(page);
          List<Long> counts = page.carried();
          return (visibility, deps) ->
              deps.history()
                  .refusedUses(visibility, changes, period, range, counts)
                  .thenApply(found -> response(page, HistoryOperations.value("page_token", found)));
        });
    return to;
  }

  private static void check(List<PlannedChange> changes) {
    if (changes.size() > MAX_CHANGES) {
      throw invalid("changes", "a request may have at most " + MAX_CHANGES + " changes");
    }
    // Only top-level secrets are removed from a request before it is logged.
    for (PlannedChange change : changes) {
      CreateKeyRequest key = change.getCreateKey();
      if (!key.getSealedMaterial().isEmpty() || !key.getMaterial().isEmpty()) {
        throw invalid("changes", "a planned key must not have sealed_material or material");
      }
      // Unique Names are not simulated.
      if (key.getAttributesCount() > 0) {
        throw invalid("changes", "a planned key must not have attributes");
      }
    }
  }

  private static ValidateChangesResponse validate(
      ValidateChangesRequest request, ChangeSimulator simulator, @Nullable KnownCallers callers) {
    ValidateChangesResponse.Builder response =
        ValidateChangesResponse.newBuilder()
            .setFeatureLevel(simulator.featureLevel())
            .setReadTime(TimeMessages.of(simulator.now()));
    for (PlannedChange change : request.getChangesList()) {
      ChangeValidation.Builder result = response.addResultsBuilder();
      try {
        ParsedRequest.Change parsed = parse(change);
        if (request.getFieldsOnly()) {
          result.setNormalized(normalize(change));
        } else {
          ChangeSimulator.Outcome outcome = simulator.simulate(parsed);
          Rejection rejection = outcome.rejection();
          if (rejection != null) {
            result.setReason(rejection.reason().name()).setDetail(rejection.detail());
          }
          result
              .setPermissionDenied(!outcome.permitted())
              .setApprovalRequired(outcome.needsApproval());
        }
      } catch (RequestRejectedException e) {
        result
            .setReason(e.error().name())
            .setDetail(e.description())
            .setField(Objects.requireNonNullElse(e.field(), ""));
      }
    }
    if (!request.getFieldsOnly()) {
      annotateGrants(request, response, simulator, callers);
    }
    return response.build();
  }

  /** Runs after all changes, because a plan creates its grants before their keys. */
  private static void annotateGrants(
      ValidateChangesRequest request,
      ValidateChangesResponse.Builder response,
      ChangeSimulator simulator,
      @Nullable KnownCallers callers) {
    Map<String, ChangeValidation.Builder> valid = new TreeMap<>();
    for (int i = 0; i < request.getChangesCount(); i++) {
      if (request.getChanges(i).hasCreateGrant() && response.getResults(i).getReason().isEmpty()) {
        valid.put(
            request.getChanges(i).getCreateGrant().getGrantId(), response.getResultsBuilder(i));
      }
    }
    Map<String, GrantOverrides.ManualChange> overrides = simulator.overrides(valid.keySet());
    valid.forEach((id, result) -> {
      result.addAllWarnings(simulator.whyUnmatched(id, callers));
      GrantOverrides.ManualChange manual = overrides.get(id);
      if (manual != null) {
        result
            .getOverrideBuilder()
            .setPrincipal(manual.principal())
            .setTime(TimeMessages.of(manual.time()))
            .setReason(manual.reason())
            .setReplaced(manual.replaced());
      }
    });
  }

  /** Reads a change with the operation that would execute it. */
  private static ParsedRequest.Change parse(PlannedChange change) {
    Message request =
        (Message)
            change.getAllFields().values().stream()
                .findFirst()
                .orElseThrow(() -> RequestFieldParser.unset("request"));
    Operation<Message, Message, ?> operation = OperationRegistry.all().of(request).operation();
    return operation.read(
        request, Objects.requireNonNullElse(operation.standIn(), Settled.NOTHING));
  }

  private static ParsedRequest.Change parseAccessChange(PlannedChange change) {
    ParsedRequest.Change parsed = parse(change);
    if (parsed instanceof ParsedRequest.ChangeGrants
        || parsed instanceof ParsedRequest.ChangeRole) {
      return parsed;
    }
    throw invalid("changes", "a dry run takes only changes to roles and grants");
  }

  private static PlannedChange normalize(PlannedChange change) {
    PlannedChange.Builder normalized = change.toBuilder();
    if (change.hasCreateKey()) {
      normalized.setCreateKey(CreateKeyParser.normalize(change.getCreateKey()));
    } else if (change.hasSetNamespacePolicy()) {
      var policy = GovernanceMessages.policy("policy", change.getSetNamespacePolicy().getPolicy());
      normalized.getSetNamespacePolicyBuilder().setPolicy(GovernanceMessages.policy(policy));
    } else if (change.getCreateGrant().hasConditions()) {
      normalized
          .getCreateGrantBuilder()
          .setConditions(
              GrantMessages.message(GrantMessages.create(change.getCreateGrant()).conditions()));
    }
    return normalized.build();
  }

  private static DryRunChangesResponse response(PageRequest request, RefusedUses found) {
    GrantDryRun run = found.run();
    DryRunChangesResponse.Builder response =
        DryRunChangesResponse.newBuilder()
            .setUses(run.uses())
            .setUndecided(run.undecided())
            .setCoverage(HistoryMessages.coverage(run.page()))
            .setToSequence(run.page().to())
            .setEndSequence(run.page().end())
            .setNextPageToken(HistoryOperations.next(request, run.page(), run.counts()));
    TimeMessages.ifAny(run.page().coverage().heldSince(), response::setHeldSinceTime);
    found
        .callers()
        .forEach((caller, tally) ->
            response
                .addRefusedBuilder()
                .setPrincipal(caller.principal())
                .setOperation(caller.operation())
                .setResource(caller.key())
                .setCount(tally.count())
                .setLastTime(TimeMessages.of(tally.lastTime())));
    return response.build();
  }

  private static RequestRejectedException invalid(String field, String description) {
    return RequestRejectedException.ofField(ErrorCatalog.INVALID_ARGUMENT, field, description);
  }
}
