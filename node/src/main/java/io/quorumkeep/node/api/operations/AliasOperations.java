// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.AliasName;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.AliasChange;
import io.quorumkeep.node.domain.key.AliasTarget;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.Alias;
import io.quorumkeep.v1.DeleteAliasRequest;
import io.quorumkeep.v1.DeleteAliasResponse;
import io.quorumkeep.v1.GetAliasRequest;
import io.quorumkeep.v1.GetAliasResponse;
import io.quorumkeep.v1.ListAliasesRequest;
import io.quorumkeep.v1.ListAliasesResponse;
import io.quorumkeep.v1.SetAliasRequest;
import io.quorumkeep.v1.SetAliasResponse;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The operations of {@code KeyService} that are about aliases. */
public final class AliasOperations {
  /** How many aliases one page looks at. */
  private static final int MAX_LOOKED_AT = 5_000;

  private AliasOperations() {}

  public static OperationGroup<StateQueries> group() {
    OperationGroup<StateQueries> to = new OperationGroup<>();
    change(
        to,
        SetAliasRequest.getDefaultInstance(),
        SetAliasResponse.getDefaultInstance(),
        request -> {
          AliasName name = name(request.getParent(), request.getAliasId());
          KeyName key = new KeyName(name.namespace(), keyId(request.getKeyId()));
          return new AliasChange(
              name,
              request.getReplace(),
              key,
              RequestFieldParser.managedBy(request.getManagedBy()));
        });
    change(
        to,
        DeleteAliasRequest.getDefaultInstance(),
        DeleteAliasResponse.getDefaultInstance(),
        request ->
            new AliasChange(
                name(request.getParent(), request.getAliasId()), /* exists= */ true, null, ""));
    to.question(
        GetAliasRequest.getDefaultInstance(),
        GetAliasResponse.getDefaultInstance(),
        AliasOperations::get);
    to.question(
        ListAliasesRequest.getDefaultInstance(),
        ListAliasesResponse.getDefaultInstance(),
        AliasOperations::list);
    return to;
  }

  private static <Q extends Message, A extends Message> void change(
      OperationGroup<StateQueries> to, Q request, A answer, Function<Q, AliasChange> read) {
    to.add(
        request,
        answer,
        new Operation<>() {
          @Override
          public ParsedRequest.Change read(Q asked, Settled settled) {
            return new ParsedRequest.ChangeAlias(read.apply(asked));
          }

          @Override
          public CompletableFuture<A> answer(
              Q asked, CommandOutcome outcome, StateQueries queries) {
            return CompletableFuture.completedFuture(answer);
          }
        });
  }

  private static OperationGroup.Reply<GetAliasResponse, StateQueries> get(GetAliasRequest request) {
    AliasName name = name(request.getParent(), request.getAliasId());
    return (visibility, queries) -> {
      AliasTarget target = RequestRejectedException.valueOf(queries.alias(name));
      if (!visibility.sees(Permission.READ_ALIASES, target.keyIn(name.namespace()))) {
        throw RequestRejectedException.of(AliasChange.NOT_FOUND);
      }
      return GetAliasResponse.newBuilder().setAlias(alias(name.id(), target)).build();
    };
  }

  private static OperationGroup.Reply<ListAliasesResponse, StateQueries> list(
      ListAliasesRequest request) {
    String namespace = RequestFieldParser.namespace(request.getParent());
    String wanted = request.getKeyId().isEmpty() ? "" : keyId(request.getKeyId());
    PageRequest asked = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    String after = asked.afterText();
    if (!after.isEmpty() && !AliasName.isId(after)) {
      throw PageRequest.invalid();
    }
    return (visibility, queries) -> {
      SortedMap<String, AliasTarget> seen = queries.aliases(namespace, after, MAX_LOOKED_AT);
      List<Alias> found =
          seen.entrySet().stream()
              .map(each -> alias(each.getKey(), each.getValue()))
              .filter(each -> wanted.isEmpty() || each.getKeyId().equals(wanted))
              .filter(each ->
                  visibility.sees(Permission.READ_ALIASES, new KeyName(namespace, each.getKeyId())))
              .limit(asked.size() + 1L)
              .toList();
      Page<Alias, Alias> page = asked.of(found, each -> each);
      String next = page.next(Alias::getAliasId);
      return ListAliasesResponse.newBuilder()
          .addAllAliases(page.messages())
          .setNextPageToken(
              next.isEmpty() && seen.size() == MAX_LOOKED_AT ? asked.token(seen.lastKey()) : next)
          .build();
    };
  }

  private static Alias alias(String id, AliasTarget target) {
    Alias.Builder out = Alias.newBuilder().setAliasId(id).setKeyId(target.keyId());
    if (!target.managedBy().isEmpty()) {
      out.setManagedBy(target.managedBy());
    }
    return out.build();
  }

  private static AliasName name(String parent, String id) {
    String namespace = RequestFieldParser.namespace(parent);
    return RequestFieldParser.value("alias_id", () -> new AliasName(namespace, id));
  }

  private static String keyId(String id) {
    return RequestFieldParser.keyId(id);
  }
}
