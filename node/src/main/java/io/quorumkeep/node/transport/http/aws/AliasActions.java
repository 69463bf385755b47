// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.Alias;
import io.quorumkeep.v1.DeleteAliasRequest;
import io.quorumkeep.v1.ListAliasesRequest;
import io.quorumkeep.v1.ListAliasesResponse;
import io.quorumkeep.v1.SetAliasRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The actions that manage aliases. */
final class AliasActions {
  private static final String NAME = "AliasName";
  private static final String TARGET = "TargetKeyId";

  private AliasActions() {}

  static void declare(KmsActions to) {
    to.add("CreateAlias", "AliasName TargetKeyId", call -> set(call, false));
    to.add("UpdateAlias", "AliasName TargetKeyId", call -> set(call, true));
    to.add("DeleteAlias", NAME, AliasActions::delete);
    to.add("ListAliases", "KeyId Limit Marker", AliasActions::list);
  }

  private static CompletableFuture<HttpApiResponse> set(KmsCall call, boolean replace) {
    KmsKeyIdentifier alias = KmsKeyIdentifier.parseAlias(call.get(NAME).text(), call);
    KmsKeyIdentifier key = KmsKeyIdentifier.parse(call.get(TARGET).text(), call);
    if (key.isAlias()) {
      throw AwsError.VALIDATION.because("Aliases must refer to keys. Not aliases");
    }
    if (!key.namespace().equals(alias.namespace())) {
      throw call.get(TARGET).refusal("must be in the same region as the request and the alias");
    }
    CompletableFuture<HttpApiResponse> set =
        call.read(
            SetAliasRequest.newBuilder()
                .setParent(alias.parent())
                .setAliasId(alias.id())
                .setKeyId(key.id())
                .setReplace(replace),
            KmsCall::done);
    return KmsCall.recover(
        KmsCall.orNotFound(KmsCall.orNotFound(set, key), alias),
        ErrorCatalog.ALIAS_ALREADY_EXISTS,
        taken -> {
          throw AwsError.ALREADY_EXISTS.because(
              "An alias with the name " + alias.arn() + " already exists");
        });
  }

  private static CompletableFuture<HttpApiResponse> delete(KmsCall call) {
    KmsKeyIdentifier alias = KmsKeyIdentifier.parseAlias(call.get(NAME).text(), call);
    return KmsCall.orNotFound(
        call.read(
            DeleteAliasRequest.newBuilder().setParent(alias.parent()).setAliasId(alias.id()),
            KmsCall::done),
        alias);
  }

  private static CompletableFuture<HttpApiResponse> list(KmsCall call) {
    KmsKeyIdentifier of =
        call.get("KeyId").isPresent()
            ? call.key("KeyId")
            : new KmsKeyIdentifier(call.account(), call.region(), "", false);
    BiConsumer<JsonOutput, Alias> fields =
        (out, alias) -> {
          KmsKeyIdentifier name =
              new KmsKeyIdentifier(of.account(), of.namespace(), alias.getAliasId(), true);
          KmsKeyIdentifier key = of.key(alias.getKeyId());
          out.text(NAME, name.in(of.namespace()))
              .text("AliasArn", name.arn())
              .text(TARGET, key.in(call.region()));
        };
    return call.ask(
        ListAliasesRequest.newBuilder()
            .setParent(of.parent())
            .setKeyId(of.id())
            .setPageSize(call.pageSize(50))
            .setPageToken(call.get("Marker").text("")),
        (JsonOutput out, ListAliasesResponse answer) ->
            KmsCall.marker(
                out.list("Aliases", answer.getAliasesList(), fields), answer.getNextPageToken()));
  }
}
