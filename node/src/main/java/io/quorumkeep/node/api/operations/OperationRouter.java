// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.Settled;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Finds the operation for a request, bound to the dependencies that its group was given. */
public final class OperationRouter {
  private final Map<Descriptor, Route<?, ?, ?>> routes = new LinkedHashMap<>();
  private final Executor reader;

  /** An operation that is ready to be served. */
  public record Route<Q extends Message, A extends Message, D>(
      MethodSchema schema, Operation<Q, A, D> operation, D dependencies, Executor reader) {
    public Q complete(Q request) {
      return operation.complete(request, dependencies);
    }

    public boolean settlesSlowly(Q request) {
      return operation.settlesSlowly(request, dependencies);
    }

    public Settled settle(Q request, @Nullable RejectionReason refused) {
      return operation.settle(request, dependencies, refused);
    }

    public CompletableFuture<A> answer(Q request, CommandOutcome outcome) {
      return operation.answersFromStore()
          ? CompletableFuture.completedFuture(outcome)
              .thenComposeAsync(
                  accepted -> operation.answer(request, accepted, dependencies), reader)
          : operation.answer(request, outcome, dependencies);
    }
  }

  /** Operations that read the store answer on {@code reader}. */
  public OperationRouter(Executor reader) {
    this.reader = reader;
  }

  public <D> OperationRouter bind(OperationGroup<D> group, D dependencies) {
    for (OperationGroup.Declaration<?, ?, D> declared : group.declarations()) {
      MethodSchema schema = OperationRegistry.all().of(declared.request()).schema();
      routes.put(
          declared.request().getDescriptorForType(),
          new Route<>(schema, declared.operation(), dependencies, reader));
    }
    return this;
  }

  /** Fails at startup, and not at the first request, if a group was not bound. */
  public OperationRouter requireComplete() {
    OperationRegistry.all().requests().forEach(this::route);
    return this;
  }

  @SuppressWarnings("unchecked") // bind() keeps each route under the type of its request
  public <Q extends Message> Route<Q, ?, ?> of(Q request) {
    return (Route<Q, ?, ?>) route(request.getDescriptorForType());
  }

  private Route<?, ?, ?> route(Descriptor request) {
    Route<?, ?, ?> route = routes.get(request);
    if (route == null) {
      throw new IllegalArgumentException("no operation takes a " + request.getFullName());
    }
    return route;
  }
}
