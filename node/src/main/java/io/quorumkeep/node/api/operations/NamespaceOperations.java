// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.NamespaceSettings;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.DeleteNamespaceRequest;
import io.quorumkeep.v1.DeleteNamespaceResponse;
import io.quorumkeep.v1.GetNamespaceRequest;
import io.quorumkeep.v1.GetNamespaceResponse;
import io.quorumkeep.v1.ListNamespacesRequest;
import io.quorumkeep.v1.ListNamespacesResponse;
import io.quorumkeep.v1.Namespace;
import io.quorumkeep.v1.SetNamespaceRequest;
import io.quorumkeep.v1.SetNamespaceResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The operations of {@code KeyService} that are about namespaces. */
public final class NamespaceOperations {
  private NamespaceOperations() {}

  public static OperationGroup<StateQueries> group() {
    OperationGroup<StateQueries> to = new OperationGroup<>();
    change(
        to,
        SetNamespaceRequest.getDefaultInstance(),
        SetNamespaceResponse.getDefaultInstance(),
        request ->
            new ParsedRequest.ChangeNamespace(
                RequestFieldParser.namespaceName(request.getName()), settings(request)));
    change(
        to,
        DeleteNamespaceRequest.getDefaultInstance(),
        DeleteNamespaceResponse.getDefaultInstance(),
        request ->
            new ParsedRequest.ChangeNamespace(
                RequestFieldParser.namespaceName(request.getName()), null));
    to.question(
        GetNamespaceRequest.getDefaultInstance(),
        GetNamespaceResponse.getDefaultInstance(),
        request -> {
          String name = RequestFieldParser.namespaceName(request.getName());
          return (visibility, queries) ->
              GetNamespaceResponse.newBuilder().setNamespace(detailed(name, queries)).build();
        });
    to.question(
        ListNamespacesRequest.getDefaultInstance(),
        ListNamespacesResponse.getDefaultInstance(),
        NamespaceOperations::list);
    return to;
  }

  private static <Q extends Message, A extends Message> void change(
      OperationGroup<StateQueries> to,
      Q request,
      A answer,
      Function<Q, ParsedRequest.Change> read) {
    to.add(
        request,
        answer,
        new Operation<>() {
          @Override
          public ParsedRequest.Change read(Q asked, Settled settled) {
            return read.apply(asked);
          }

          @Override
          public CompletableFuture<A> answer(
              Q asked, CommandOutcome outcome, StateQueries queries) {
            return CompletableFuture.completedFuture(answer);
          }
        });
  }

  private static NamespaceSettings settings(SetNamespaceRequest request) {
    if (request.getLabelsCount() > NamespaceSettings.MAX_LABELS) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "labels",
          "a namespace may have at most " + NamespaceSettings.MAX_LABELS + " labels");
    }
    return new NamespaceSettings(
        RequestFieldParser.text(
            "description", request.getDescription(), NamespaceSettings.MAX_DESCRIPTION_LENGTH),
        RequestFieldParser.labels(request.getLabelsMap()),
        "");
  }

  private static OperationGroup.Reply<ListNamespacesResponse, StateQueries> list(
      ListNamespacesRequest request) {
    PageRequest asked = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    String after = asked.afterName();
    return (visibility, queries) -> {
      Page<String, Namespace> page =
          asked.of(
              queries.namespaces(after, asked.size() + 1, visibility, request.getDeclaredOnly()),
              name -> request.getWithDetails() ? detailed(name, queries) : named(name).build());
      return ListNamespacesResponse.newBuilder()
          .addAllNamespaces(page.messages())
          .setNextPageToken(page.next(name -> name))
          .build();
    };
  }

  private static Namespace.Builder named(String name) {
    return Namespace.newBuilder().setName("namespaces/" + name);
  }

  private static Namespace detailed(String name, StateQueries queries) {
    NamespaceSettings settings = queries.namespace(name);
    Namespace.Builder out =
        named(name).setInUse(queries.isInUse(name)).setDeclared(settings != null);
    if (settings != null) {
      out.setDescription(settings.description());
      settings.labels().forEach(label -> out.putLabels(label.name(), label.value()));
    }
    return out.build();
  }
}
