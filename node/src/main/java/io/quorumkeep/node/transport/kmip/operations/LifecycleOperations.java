// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.api.operations.TimeMessages;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.v1.ActivateKeyRequest;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.RevokeKeyRequest;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Activate, Revoke, Destroy and Check. Each concerns one version, and leaves the others alone. */
final class LifecycleOperations {
  private static final int KEY_COMPROMISE = 2;
  private static final int CA_COMPROMISE = 3;
  private static final int MAX_VERSIONS_READ = 32;

  private LifecycleOperations() {}

  static CompletableFuture<Ttlv> activate(KmipCall call) {
    return call.change(
        call.id(),
        object -> {
          if (object.state() != ObjectState.PRE_ACTIVE) {
            throw object.state().forbids("it cannot be activated");
          }
          if (object.isIn(KeyState.KEY_STATE_PRE_ACTIVE)) {
            return send(
                call,
                object.id(),
                ActivateKeyRequest.newBuilder().setName(object.key().getName()).build());
          }
          return replace(call, object, Ttlv.time(Tag.ACTIVATION_DATE, object.now()));
        });
  }

  static CompletableFuture<Ttlv> revoke(KmipCall call) {
    ObjectId id = call.id();
    Ttlv reason =
        call.payload()
            .require(Tag.REVOCATION_REASON)
            .only(List.of(Tag.REVOCATION_REASON_CODE, Tag.REVOCATION_MESSAGE));
    int code = reason.require(Tag.REVOCATION_REASON_CODE).asEnumeration();
    boolean isCompromise = code == KEY_COMPROMISE || code == CA_COMPROMISE;
    // PyKMIP sends the date with every reason. It means something only for a compromise.
    Ttlv since = isCompromise ? call.payload().find(Tag.COMPROMISE_OCCURRENCE_DATE) : null;
    if (id.isPublic()) {
      return call.change(id, half -> revokePublic(call, half, reason, isCompromise, since));
    }
    RevokeKeyRequest.Builder request =
        RevokeKeyRequest.newBuilder()
            .setName(id.versionName())
            .setReasonValue(code - 1) // KMIP counts the same reasons from 1
            .setComment(reason.read(Tag.REVOCATION_MESSAGE, Ttlv::asText, ""));
    if (since != null) {
      request.setCompromiseTime(TimeMessages.of(since.asTime()));
    }
    return send(call, id, request.build());
  }

  private static CompletableFuture<Ttlv> revokePublic(
      KmipCall call, ManagedObject half, Ttlv reason, boolean isCompromise, @Nullable Ttlv since) {
    if (half.has(ManagedObject.DESTROYED_HALF) || half.state() == ObjectState.COMPROMISED) {
      throw half.state().forbids("it cannot be revoked");
    }
    if (!isCompromise) {
      return replace(call, half, reason, Ttlv.time(Tag.DEACTIVATION_DATE, half.now()));
    }
    Ttlv now = Ttlv.time(Tag.COMPROMISE_DATE, half.now());
    return replace(
        call,
        half,
        reason,
        now,
        Ttlv.time(Tag.COMPROMISE_OCCURRENCE_DATE, (since == null ? now : since).asTime()));
  }

  /** Schedules the destruction, so that an administrator can undo it. */
  static CompletableFuture<Ttlv> destroy(KmipCall call) {
    return call.change(
        call.id(),
        object -> {
          ObjectState state = object.state();
          boolean hasLifecycle =
              object.type() != ObjectType.OPAQUE_OBJECT && object.type() != ObjectType.TEMPLATE;
          if (state == ObjectState.ACTIVE && hasLifecycle) {
            throw state.forbids("it must be revoked first");
          }
          if (object.id().isPublic() && !object.has(ManagedObject.DESTROYED_HALF)) {
            return destroyPublic(call, object);
          }
          if (state.isDestroyed()) {
            throw state.forbids("it cannot be destroyed");
          }
          return schedule(call, object);
        });
  }

  private static CompletableFuture<Ttlv> destroyPublic(KmipCall call, ManagedObject half) {
    List<KmipAttribute> names =
        half.stored().stream().filter(each -> each.is(StandardAttribute.NAME)).toList();
    KmipAttribute mark =
        new KmipAttribute(ManagedObject.DESTROYED_HALF, Ttlv.bool(Tag.ATTRIBUTE_VALUE, true));
    return call.setAttributes(half, names, List.of(mark), null);
  }

  /**
   * The key goes with its last object. Otherwise, the cluster destroys a current version only
   * together with its key, so a rotation first makes this one an older version.
   */
  private static CompletableFuture<Ttlv> schedule(KmipCall call, ManagedObject object) {
    ObjectId id = object.id();
    Key key = object.key();
    ScheduleDestructionRequest.Builder request =
        ScheduleDestructionRequest.newBuilder()
            .setName(id.versionName())
            .setAfter(TimeMessages.of(KeyCommand.ScheduleDestruction.SHORTEST));
    int newest = ManagedObject.newestVersion(key);
    if (!key.getDeletable()) {
      return send(call, id, request.setEtag(key.getEtag()).build());
    }
    return hasNoOtherObject(call, object, newest)
        .thenCompose(isLast -> {
          if (isLast || id.version() < newest) {
            request.setName(isLast ? key.getName() : id.versionName());
            return send(call, id, request.setEtag(key.getEtag()).build());
          }
          return call.ask(
                  RotateKeyRequest.newBuilder()
                      .setName(key.getName())
                      .setReason("to destroy version " + newest)
                      .build())
              .thenCompose(rotated -> send(call, id, request.build()));
        });
  }

  /** Looks at the versions from {@code number} down. It says no if there are too many. */
  private static CompletableFuture<Boolean> hasNoOtherObject(
      KmipCall call, ManagedObject object, int number) {
    if (number == 0 || ManagedObject.newestVersion(object.key()) - number >= MAX_VERSIONS_READ) {
      return CompletableFuture.completedFuture(number == 0);
    }
    CompletableFuture<ManagedObject> read =
        number == object.id().version()
            ? CompletableFuture.completedFuture(object)
            : call.describe(object.id().withVersion(number));
    return read.thenCompose(other -> {
      // Such a version was made only to destroy the one before it, and no client was told of
      // it.
      boolean isFiller =
          object.isOfKmip()
              && other.version().getAttributesCount() == 0
              && other.version().getUseCount() == 0;
      return number == object.id().version() || other.state().isDestroyed() || isFiller
          ? hasNoOtherObject(call, object, number - 1 - other.found().getSkippedVersions())
          : CompletableFuture.completedFuture(false);
    });
  }

  static CompletableFuture<Ttlv> check(KmipCall call) {
    int mask = call.payload().read(Tag.CRYPTOGRAPHIC_USAGE_MASK, Ttlv::asInteger, 0);
    long lease = call.payload().read(Tag.LEASE_TIME, time -> time.asNumber(Ttlv.Type.INTERVAL), 0L);
    return call.describe(call.id())
        .thenApply(object -> {
          if (object.state().isDestroyed()) {
            throw object.state().forbids("it cannot be used");
          }
          if ((object.usageMask() & mask) != mask) {
            throw ResultReason.INCOMPATIBLE_CRYPTOGRAPHIC_USAGE_MASK.because(
                "the Cryptographic Usage Mask does not allow this");
          }
          if (lease < 0 || lease > DerivedAttributes.LEASE_SECONDS) {
            throw ResultReason.PERMISSION_DENIED.because("the object's Lease Time is shorter");
          }
          return KmipCall.response(object.id().encode());
        });
  }

  /** Gives an object these attributes, in the place of those with the same tags. */
  private static CompletableFuture<Ttlv> replace(
      KmipCall call, ManagedObject object, Ttlv... tagged) {
    List<KmipAttribute> added = Stream.of(tagged).map(KmipAttribute::of).toList();
    List<KmipAttribute> removed =
        object.stored().stream().filter(each -> added.stream().anyMatch(each::hasNameOf)).toList();
    return call.setAttributes(object, removed, added, null);
  }

  private static CompletableFuture<Ttlv> send(KmipCall call, ObjectId id, Message request) {
    return call.ask(request).thenApply(done -> KmipCall.response(id.encode()));
  }
}
