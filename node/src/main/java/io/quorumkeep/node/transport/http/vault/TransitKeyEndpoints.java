// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.RotateKeyRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The paths below keys of a mount: create, rotate and list. */
final class TransitKeyEndpoints {
  private static final Set<String> OF_CREATE =
      Set.of("type", "key_size", "exportable", "auto_rotate_period");
  private static final int PAGE_SIZE = 1_000;
  private static final int MAX_PAGES = 10;

  private TransitKeyEndpoints() {}

  /** As in Vault, the key has no end, and by default it can be neither exported nor destroyed. */
  static CompletableFuture<HttpApiResponse> create(TransitCall call, String key) {
    JsonValue body = call.body();
    VaultParameters.requireOnly(body, OF_CREATE);
    TransitKeyType type = TransitKeyType.read(body.get("type"), body.get("key_size"));
    CreateKeyRequest.Builder request =
        CreateKeyRequest.newBuilder()
            .setParent(call.namespace())
            .setKeyId(key)
            .setAlgorithm(type.algorithm())
            .addAllUsages(type.usages())
            .setWithoutEnd(true)
            .setDeletable(false)
            .setExportable(body.get("exportable").flag(false));
    long period = VaultParameters.seconds(body.get("auto_rotate_period"));
    if (period != 0) {
      request.getRotationPolicyBuilder().getPeriodBuilder().setSeconds(period);
    }
    return VaultResponses.recover(
        call.ask(request.build(), answer -> VaultResponses.noContent()),
        Set.of("KEY_ALREADY_EXISTS"),
        () ->
            call.ask(
                GetKeyRequest.newBuilder().setName(call.keyName(key)).build(),
                (GetKeyResponse found) -> existing(found.getKey(), type, request.build())));
  }

  /** Clients create their key at each start. That is no error if it is the key that they mean. */
  private static HttpApiResponse existing(Key key, TransitKeyType type, CreateKeyRequest asked) {
    if (key.getState() == KeyState.KEY_STATE_DESTROYED) {
      throw HttpRefusal.invalid("", "a key with this name was destroyed: choose another name");
    }
    TransitKeyType has = TransitKeyType.of(key.getAlgorithm());
    boolean isSame =
        has.name().equals(type.name())
            && (type.isPair() || has.equals(type))
            && (!asked.getExportable() || key.getExportable())
            && (!asked.hasRotationPolicy()
                || asked
                    .getRotationPolicy()
                    .getPeriod()
                    .equals(key.getRotationPolicy().getPeriod()));
    if (!isSame) {
      throw HttpRefusal.invalid(
          "", "a key with this name exists with other settings: read it, or choose another name");
    }
    return VaultResponses.noContent();
  }

  static CompletableFuture<HttpApiResponse> rotate(TransitCall call, String key) {
    VaultParameters.requireOnly(call.body(), Set.of());
    return call.ask(
        RotateKeyRequest.newBuilder().setName(call.keyName(key)).build(),
        answer -> VaultResponses.noContent());
  }

  static CompletableFuture<HttpApiResponse> list(TransitCall call) {
    VaultParameters.requireOnly(call.body(), Set.of());
    return list(call, new ArrayList<>(), "", 1);
  }

  /** Vault's list has no pages, so it is whole or refused. */
  private static CompletableFuture<HttpApiResponse> list(
      TransitCall call, List<String> names, String token, int page) {
    if (page > MAX_PAGES) {
      throw HttpRefusal.invalid(
          "",
          "this mount has more than " + MAX_PAGES * PAGE_SIZE + " keys: use quorumkeep key list");
    }
    return call.ask(
            ListKeysRequest.newBuilder()
                .setParent(call.namespace())
                .setPageSize(PAGE_SIZE)
                .setPageToken(token)
                .build(),
            (ListKeysResponse answer) -> {
              answer.getKeysList().stream()
                  .filter(key -> key.getState() != KeyState.KEY_STATE_DESTROYED)
                  .map(key -> key.getName().substring(key.getName().lastIndexOf('/') + 1))
                  .forEach(names::add);
              return answer.getNextPageToken();
            })
        .thenCompose(
            next -> {
              if (!next.isEmpty()) {
                return list(call, names, next, page + 1);
              }
              return CompletableFuture.completedFuture(
                  names.isEmpty()
                      ? VaultResponses.nothingFound()
                      : VaultResponses.data(out -> out.texts("keys", names)));
            });
  }
}
