// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import io.quorumkeep.v1.UpdateKeyResponse;
import io.quorumkeep.v1.VersionLimits;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The paths config and trim of a key, and its deletion. What they remove is scheduled for
 * destruction.
 */
final class TransitKeyConfig {
  private static final String MIN_DECRYPTION = "min_decryption_version";
  private static final String MIN_ENCRYPTION = "min_encryption_version";
  private static final String MIN_AVAILABLE = "min_available_version";
  private static final String DELETION = "deletion_allowed";
  private static final String EXPORTABLE = "exportable";
  private static final String ROTATION = "auto_rotate_period";

  /** Each version costs a request. */
  private static final int MAX_TRIMMED = 1_000;

  /** The version is gone, or on its way. */
  private static final Set<String> TRIMMED =
      Set.of("KEY_VERSION_NOT_FOUND", "DESTRUCTION_SCHEDULED", "KEY_STATE_FORBIDS");

  private TransitKeyConfig() {}

  static CompletableFuture<HttpApiResponse> configure(TransitCall call) {
    VaultParameters.requireOnly(
        call.body(), Set.of(MIN_DECRYPTION, MIN_ENCRYPTION, DELETION, EXPORTABLE, ROTATION));
    return liveKey(call)
        .thenCompose(
            key -> requireAvailable(call, key).thenApply(checked -> update(key, call.body())))
        .thenCompose(update ->
            update.getUpdateMask().getPathsCount() == 0
                ? CompletableFuture.completedFuture(update.getKey())
                : call.ask(update, UpdateKeyResponse::getKey))
        .thenCompose(key -> TransitKeyDescription.of(call, key));
  }

  private static CompletableFuture<Key> liveKey(TransitCall call) {
    return call.getKey(0)
        .thenApply(found -> {
          if (TransitKeyDescription.isDeleted(found.getKey())) {
            throw HttpRefusal.invalid(
                "",
                "the key was deleted: \"quorumkeep key keep\" undoes that until it is"
                    + " destroyed");
          }
          return found.getKey();
        });
  }

  /** Names only what changes, so that a cluster at a lower feature level takes it. */
  private static UpdateKeyRequest update(Key key, JsonValue body) {
    Key.Builder edited =
        key.toBuilder()
            .setDeletable(body.get(DELETION).flag(key.getDeletable()))
            .setExportable(body.get(EXPORTABLE).flag(key.getExportable()));
    if (body.get(ROTATION).isPresent()) {
      TransitKeyEndpoints.setPeriod(edited.getRotationPolicyBuilder(), body.get(ROTATION));
    }
    VersionLimits limits = limits(key, body);
    FieldMask.Builder mask = FieldMask.newBuilder();
    if (!limits.equals(key.getVersionLimits())) {
      edited.setVersionLimits(limits);
    }
    for (String name : List.of("deletable", EXPORTABLE, "rotation_policy", "version_limits")) {
      FieldDescriptor field = Key.getDescriptor().findFieldByName(name);
      if (!edited.getField(field).equals(key.getField(field))) {
        mask.addPaths(name);
      }
    }
    return UpdateKeyRequest.newBuilder().setKey(edited).setUpdateMask(mask).build();
  }

  private static VersionLimits limits(Key key, JsonValue body) {
    VersionLimits had = key.getVersionLimits();
    VersionLimits.Builder limits = had.toBuilder();
    int decryption = version(body.get(MIN_DECRYPTION), had.getMinProcessVersion(), key);
    // Both 0 and 1 allow every version.
    if (Math.max(1, decryption) != Math.max(1, had.getMinProcessVersion())) {
      limits.setMinProcessVersion(decryption);
    }
    if (body.get(MIN_ENCRYPTION).isPresent()) {
      limits
          .setOlderVersionsProtect(true)
          .setMinProtectVersion(version(body.get(MIN_ENCRYPTION), 0, key));
    }
    if (limits.getMinProtectVersion() != 0 && limits.getMinProtectVersion() < decryption) {
      throw body.get(MIN_ENCRYPTION).refusal("must be 0, or at least \"" + MIN_DECRYPTION + "\"");
    }
    return limits.build();
  }

  private static int version(JsonValue value, int usual, Key key) {
    long version = value.number(usual);
    if (version < 0 || version > key.getCurrentVersion()) {
      throw value.refusal("must be from 0 to the latest version, " + key.getCurrentVersion());
    }
    return (int) version;
  }

  /** As in Vault, a minimum does not go back to versions that were trimmed. */
  private static CompletableFuture<Void> requireAvailable(TransitCall call, Key key) {
    JsonValue asked = call.body().get(MIN_DECRYPTION);
    int version = version(asked, key.getVersionLimits().getMinProcessVersion(), key);
    if (version >= key.getVersionLimits().getMinProcessVersion()) {
      return CompletableFuture.completedFuture(null);
    }
    return TransitKeyDescription.minAvailable(call, key)
        .thenAccept(available -> {
          if (version < available) {
            throw asked.refusal(
                "must be at least \"" + MIN_AVAILABLE + "\", which is " + available);
          }
        });
  }

  static CompletableFuture<HttpApiResponse> trim(TransitCall call) {
    VaultParameters.requireOnly(call.body(), Set.of(MIN_AVAILABLE));
    return liveKey(call)
        .thenCompose(key ->
            TransitKeyDescription.minAvailable(call, key)
                .thenCompose(available -> trim(call, key, Math.max(1, available)))
                .thenCompose(done -> TransitKeyDescription.of(call, key)));
  }

  /** Goes upward, so that the versions that are left have no gap if it stops. */
  private static CompletableFuture<Boolean> trim(TransitCall call, Key key, int available) {
    JsonValue asked = call.body().get(MIN_AVAILABLE);
    int kept = version(asked, 0, key);
    VersionLimits limits = key.getVersionLimits();
    if (kept < available
        || kept
            > Math.min(Math.max(1, limits.getMinProcessVersion()), limits.getMinProtectVersion())) {
      throw asked.refusal(
          "must be at least "
              + available
              + ", and at most \""
              + MIN_DECRYPTION
              + "\" and \""
              + MIN_ENCRYPTION
              + "\": set both first");
    }
    if (kept - available > MAX_TRIMMED) {
      throw asked.refusal("may rise by at most " + MAX_TRIMMED + " at a time");
    }
    CompletableFuture<Boolean> done = CompletableFuture.completedFuture(true);
    for (int number = available; number < kept; number++) {
      String name = call.versionName(number);
      done =
          done.thenCompose(last ->
              VaultResponses.recover(
                  destroy(call, name), TRIMMED, () -> CompletableFuture.completedFuture(false)));
    }
    return done;
  }

  static CompletableFuture<HttpApiResponse> delete(TransitCall call) {
    VaultParameters.requireOnly(call.body(), Set.of());
    return destroy(call, call.keyName()).thenApply(done -> VaultResponses.noContent());
  }

  private static CompletableFuture<Boolean> destroy(TransitCall call, String name) {
    return call.ask(ScheduleDestructionRequest.newBuilder().setName(name).build(), answer -> true);
  }
}
