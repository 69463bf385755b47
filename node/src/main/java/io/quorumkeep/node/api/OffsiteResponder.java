// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.api.operations.OperationRouter.Route;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.cluster.backup.OffsiteWaiters;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.offsite.OffsiteRule;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.FoundVersion;
import io.quorumkeep.v1.OffsiteConfirmation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Applies the off-site policy to responses. One that has an {@link OffsiteConfirmation} field waits
 * for the confirmation, and every key shows the version that a use would get.
 */
record OffsiteResponder(OffsiteWaiters waiters) {
  /**
   * Responds to an accepted request.
   *
   * @param remaining until the caller's deadline, which must not pass before it learns the outcome
   */
  <Q extends Message, A extends Message> CompletableFuture<A> answer(
      Route<Q, A, ?> route, Q request, CommandOutcome outcome, Duration remaining) {
    if (!waiters.rule().state().hasPolicy()) {
      return route.answer(request, outcome);
    }
    FieldDescriptor field =
        OperationRegistry.all()
            .of(request)
            .answer()
            .getDescriptorForType()
            .findFieldByName("offsite");
    if (field == null || field.getJavaType() != FieldDescriptor.JavaType.ENUM) {
      return route.answer(request, outcome).thenApply(this::withUsableVersions);
    }
    Duration timeout = Collections.min(List.of(OffsiteState.TIMEOUT, remaining.dividedBy(2)));
    return waiters
        .await(outcome.sequence(), timeout)
        .thenCompose(confirmed -> {
          requireUsable(request, outcome);
          OffsiteConfirmation status =
              confirmed
                  ? OffsiteConfirmation.OFFSITE_CONFIRMATION_CONFIRMED
                  : OffsiteConfirmation.OFFSITE_CONFIRMATION_PENDING;
          return route
              .answer(request, outcome)
              .thenApply(response ->
                  with(withUsableVersions(response), field, status.getValueDescriptor()));
        });
  }

  private void requireUsable(Message request, CommandOutcome outcome) {
    if (request instanceof CreateKeyRequest
        && outcome.resource() instanceof Key key
        && waiters.rule().blocks(key.name(), 1)) {
      throw RequestRejectedException.of(
              ErrorCatalog.NOT_YET_OFF_SITE,
              "the key was created, but cannot be used until it is off-site")
          .withUnknownOutcome();
    }
  }

  private <A extends Message> A withUsableVersions(A response) {
    if (waiters.rule().waiting().size() == 0) {
      return response;
    }
    A shown = response;
    for (Map.Entry<FieldDescriptor, Object> field : response.getAllFields().entrySet()) {
      Object value = field.getValue();
      Object next =
          value instanceof List<?> list ? list.stream().map(this::show).toList() : show(value);
      if (!next.equals(value)) {
        shown = with(shown, field.getKey(), next);
      }
    }
    return shown;
  }

  private Object show(Object value) {
    OffsiteRule rule = waiters.rule();
    if (value instanceof io.quorumkeep.v1.Key key) {
      KeyName name = KeyName.parse(key.getName());
      int newest = key.getCurrentVersion();
      if (rule.blocks(name, newest)) {
        return key.toBuilder()
            .setCurrentVersion(rule.current(name, newest))
            .setWaitingVersion(newest)
            .build();
      }
    } else if (value instanceof FoundVersion found) {
      return found.toBuilder()
          .setKey((io.quorumkeep.v1.Key) show(found.getKey()))
          .setVersion((io.quorumkeep.v1.KeyVersion) show(found.getVersion()))
          .build();
    } else if (value instanceof io.quorumkeep.v1.KeyVersion version) {
      KeyVersionName name = KeyVersionName.parse(version.getName());
      if (rule.blocks(name.key(), name.version())) {
        return version.toBuilder().setWaiting(true).build();
      }
    }
    return value;
  }

  @SuppressWarnings("unchecked") // a builder makes what it came from
  private static <A extends Message> A with(A message, FieldDescriptor field, Object value) {
    return (A) message.toBuilder().setField(field, value).build();
  }
}
