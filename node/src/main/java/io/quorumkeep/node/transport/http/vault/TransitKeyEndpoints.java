// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.common.Feature;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.key.KeyDecider;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.RotateKeyResponse;
import io.quorumkeep.v1.RotationPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The paths below keys of a mount: create, rotate and list. */
final class TransitKeyEndpoints {
  static final String CONVERGENT = "convergent_encryption";

  private static final String ROTATION = "auto_rotate_period";
  private static final Set<String> OF_CREATE =
      Set.of("type", "key_size", "exportable", "derived", CONVERGENT, ROTATION);
  private static final int PAGE_SIZE = 1_000;
  private static final int MAX_PAGES = 10;

  private TransitKeyEndpoints() {}

  static CompletableFuture<HttpApiResponse> create(TransitCall call) {
    JsonValue body = call.body();
    VaultParameters.requireOnly(body, OF_CREATE);
    TransitKeyType type = TransitKeyType.read(body.get("type"), body.get("key_size"));
    CreateKeyRequest.Builder builder =
        request(call, type, body.get("derived").flag(false))
            .setExportable(body.get("exportable").flag(false));
    if (VaultParameters.seconds(body.get(ROTATION)) != 0) {
      setPeriod(builder.getRotationPolicyBuilder(), body.get(ROTATION));
    }
    CreateKeyRequest request = builder.build();
    if (call.ancestors().hasUnknownLoss()) {
      return existing(call, type, request, KeyDecider.NAME_MAY_BE_LOST);
    }
    return VaultResponses.recover(
        call.ask(request, CreateKeyResponse::getKey)
            .thenCompose(key -> TransitKeyDescription.of(call, key)),
        Set.of(VaultResponses.KEY_EXISTS),
        () -> existing(call, type, request, KeyDecider.NAME_LOST));
  }

  /** As in Vault, the key has no end, and by default it can be neither exported nor destroyed. */
  static CreateKeyRequest.Builder request(
      TransitCall call, TransitKeyType type, boolean isDerived) {
    CreateKeyRequest.Builder request =
        CreateKeyRequest.newBuilder()
            .setParent(call.namespace())
            .setKeyId(call.keyId())
            .setAlgorithm(type.algorithm())
            .addAllUsages(type.usages())
            .setWithoutEnd(true)
            .setDeletable(false)
            .setExportable(false);
    boolean isConvergent = call.body().get(CONVERGENT).flag(false);
    if (Feature.KEY_TRAITS.isEnabledAt(call.http().featureLevel()) || isDerived || isConvergent) {
      request.getVersionLimitsBuilder().setOlderVersionsProtect(true);
      request
          .getTraitsBuilder()
          .setMacSecret(type.family() != TransitKeyType.Family.HMAC)
          .setDerived(isDerived)
          .setConvergent(isConvergent);
    }
    return request;
  }

  /** A period of 0 ends rotation by time. */
  static void setPeriod(RotationPolicy.Builder policy, JsonValue period) {
    long seconds = VaultParameters.seconds(period);
    if (seconds == 0) {
      policy.clearPeriod();
    } else {
      policy.getPeriodBuilder().setSeconds(seconds);
    }
  }

  /** Clients create their key at each start. That is no error if it is the key that they mean. */
  private static CompletableFuture<HttpApiResponse> existing(
      TransitCall call, TransitKeyType type, CreateKeyRequest asked, Rejection ifMissing) {
    return VaultResponses.recover(
        call.getKey(0).thenCompose(found -> describeIfSame(call, found.getKey(), type, asked)),
        Set.of(VaultResponses.KEY_NOT_FOUND),
        () -> CompletableFuture.failedFuture(HttpRefusal.invalid("", ifMissing.detail())));
  }

  private static CompletableFuture<HttpApiResponse> describeIfSame(
      TransitCall call, Key key, TransitKeyType type, CreateKeyRequest asked) {
    if (TransitKeyDescription.isDeleted(key)) {
      throw HttpRefusal.invalid(
          "",
          key.hasScheduledDestructionTime()
              ? "a key with this name was deleted: bring it back with \"quorumkeep key keep\", or"
                  + " choose another name"
              : "a key with this name was destroyed: choose another name");
    }
    TransitKeyType has = TransitKeyType.of(key.getAlgorithm());
    boolean isSame =
        has.name().equals(type.name())
            && (type.isPair() || has.equals(type))
            && (!asked.getExportable() || key.getExportable())
            && (!asked.getTraits().getDerived() || key.getTraits().getDerived())
            && (!asked.getTraits().getConvergent() || key.getTraits().getConvergent())
            && (!asked.hasRotationPolicy()
                || asked
                    .getRotationPolicy()
                    .getPeriod()
                    .equals(key.getRotationPolicy().getPeriod()));
    if (!isSame) {
      throw HttpRefusal.invalid(
          "", "a key with this name exists with other settings: read it, or choose another name");
    }
    return TransitKeyDescription.of(call, key, "key " + call.keyId() + " already existed");
  }

  static CompletableFuture<HttpApiResponse> rotate(TransitCall call) {
    VaultParameters.requireOnly(call.body(), Set.of());
    return call.ask(
            RotateKeyRequest.newBuilder().setName(call.keyName()).build(),
            RotateKeyResponse::getKey)
        .thenCompose(key -> TransitKeyDescription.of(call, key));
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
                  .filter(key -> !TransitKeyDescription.isDeleted(key))
                  .map(key -> key.getName().substring(key.getName().lastIndexOf('/') + 1))
                  .forEach(names::add);
              return answer.getNextPageToken();
            })
        .thenCompose(next -> {
          if (!next.isEmpty()) {
            return list(call, names, next, page + 1);
          }
          return CompletableFuture.completedFuture(
              names.isEmpty()
                  ? VaultResponses.nothingFound()
                  : VaultResponses.transit(out -> out.texts("keys", names)));
        });
  }
}
