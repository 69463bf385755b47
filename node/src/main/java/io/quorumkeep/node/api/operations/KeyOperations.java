// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.NewVersion;
import io.quorumkeep.node.domain.key.RevocationReason;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.ActivateKeyRequest;
import io.quorumkeep.v1.ActivateKeyResponse;
import io.quorumkeep.v1.CancelDestructionRequest;
import io.quorumkeep.v1.CancelDestructionResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.DestroyKeyRequest;
import io.quorumkeep.v1.DestroyKeyResponse;
import io.quorumkeep.v1.ExtendKeyVersionRequest;
import io.quorumkeep.v1.ExtendKeyVersionResponse;
import io.quorumkeep.v1.GenerateRandomBytesRequest;
import io.quorumkeep.v1.GenerateRandomBytesResponse;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.ReactivateKeyRequest;
import io.quorumkeep.v1.ReactivateKeyResponse;
import io.quorumkeep.v1.RevokeKeyRequest;
import io.quorumkeep.v1.RevokeKeyResponse;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.RotateKeyResponse;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import io.quorumkeep.v1.ScheduleDestructionResponse;
import io.quorumkeep.v1.SuspendKeyRequest;
import io.quorumkeep.v1.SuspendKeyResponse;
import io.quorumkeep.v1.UpdateKeyRequest;
import io.quorumkeep.v1.UpdateKeyResponse;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Declares the operations of {@code KeyService}.
 *
 * <p>Deduplication, authorization and auditing are the same for all operations, and happen
 * elsewhere. So a declaration only says how to read its request and how to respond. For example,
 * that of {@code SuspendKey} turns the request into a {@code KeyCommand.Suspend}. Replicas cannot
 * each draw the same random bytes, so creation and rotation also generate and wrap their material
 * before the request enters the log.
 */
public final class KeyOperations {
  private static final int MAX_RANDOM_BYTES = 1_024;

  /** Never becomes a key: at every feature level, the log takes only the current epoch. */
  private static final WrappedMaterial NO_MATERIAL =
      new WrappedMaterial(Integer.MAX_VALUE, new byte[1]);

  private KeyOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(
      KeyMaterialService materials, StateQueries queries, IntSupplier featureLevel) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.add(
        CreateKeyRequest.getDefaultInstance(),
        CreateKeyResponse.getDefaultInstance(),
        new Create());
    to.add(
        RotateKeyRequest.getDefaultInstance(),
        RotateKeyResponse.getDefaultInstance(),
        new Rotate());
    to.change(
        ActivateKeyRequest.getDefaultInstance(),
        ActivateKeyResponse.getDefaultInstance(),
        key(request -> {
          var unused = RequestFieldParser.reason(request.getReason());
          return new KeyCommand.Activate(RequestFieldParser.keyName(request.getName()));
        }));
    to.change(
        SuspendKeyRequest.getDefaultInstance(),
        SuspendKeyResponse.getDefaultInstance(),
        key(request -> named(request.getName(), request.getReason(), KeyCommand.Suspend::new)));
    to.change(
        ReactivateKeyRequest.getDefaultInstance(),
        ReactivateKeyResponse.getDefaultInstance(),
        key(request -> named(request.getName(), request.getReason(), KeyCommand.Reactivate::new)));
    to.change(
        RevokeKeyRequest.getDefaultInstance(),
        RevokeKeyResponse.getDefaultInstance(),
        key(KeyOperations::revoke));
    to.add(
        UpdateKeyRequest.getDefaultInstance(),
        UpdateKeyResponse.getDefaultInstance(),
        new Update());
    to.add(
        ExtendKeyVersionRequest.getDefaultInstance(),
        ExtendKeyVersionResponse.getDefaultInstance(),
        new ExtendKeyVersionOperation());
    to.add(
        ScheduleDestructionRequest.getDefaultInstance(),
        ScheduleDestructionResponse.getDefaultInstance(),
        new ScheduleDestruction());
    to.add(
        CancelDestructionRequest.getDefaultInstance(),
        CancelDestructionResponse.getDefaultInstance(),
        new CancelDestruction());
    to.change(
        DestroyKeyRequest.getDefaultInstance(),
        DestroyKeyResponse.getDefaultInstance(),
        key(request -> {
          KeyVersionName name = RequestFieldParser.keyVersionName(request.getName());
          String proposal = RequestFieldParser.optionalProposal(request.getProposal());
          String reason = RequestFieldParser.reason(request.getReason());
          return new KeyCommand.Destroy(name.key(), name.version(), proposal, reason);
        }));
    // A response that may lag is allowed to be up to date.
    to.question(
        GetKeyRequest.getDefaultInstance(),
        GetKeyResponse.getDefaultInstance(),
        request -> {
          KeyVersionName name = RequestFieldParser.keyVersionName(request.getName());
          return (visibility, deps) -> describe(name, deps.queries());
        });
    to.question(
        GenerateRandomBytesRequest.getDefaultInstance(),
        GenerateRandomBytesResponse.getDefaultInstance(),
        KeyOperations::randomBytes);
    to.question(
        ListKeysRequest.getDefaultInstance(),
        ListKeysResponse.getDefaultInstance(),
        request -> {
          KeyListPager list = KeyListPager.of(request);
          return (visibility, deps) ->
              list.response(
                  deps.queries().keys(list.search(), list.page().size() + 1, visibility),
                  deps.queries());
        });
    return to;
  }

  private static GetKeyResponse describe(KeyVersionName name, StateQueries queries) {
    StateQueries.KeyAnswer found = RequestRejectedException.valueOf(queries.key(name));
    Instant now = queries.now();
    GetKeyResponse.Builder response =
        GetKeyResponse.newBuilder()
            .setKey(KeyMessages.key(found.key()))
            .setVersion(KeyMessages.version(found, queries, now))
            .setReadTime(TimeMessages.of(now));
    int skipped = queries.skippedBefore(found);
    if (skipped != 0) {
      response.setSkippedVersions(skipped);
    }
    int next = queries.nextVersion(found.key());
    if (next != found.key().currentVersion() + 1) {
      response.setNextVersion(next);
    }
    int following = queries.versionAfter(found);
    if (following != found.version().number() + 1) {
      response.setFollowingVersion(following);
    }
    List<String> gaps =
        queries.restoreGaps(
            found.usage().lastSequence() > 0
                ? found.usage().lastUsedAt()
                : found.version().createdAt());
    if (!gaps.isEmpty()) {
      response.setLastUseWarning("The last use may be missing. " + String.join(" ", gaps));
    }
    return response.build();
  }

  private static OperationGroup.Reply<GenerateRandomBytesResponse, Dependencies> randomBytes(
      GenerateRandomBytesRequest request) {
    int length = request.getLength();
    if (length < 1 || length > MAX_RANDOM_BYTES) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, "length", "length must be 1 to " + MAX_RANDOM_BYTES);
    }
    return (visibility, deps) ->
        GenerateRandomBytesResponse.newBuilder()
            .setData(deps.materials().randomBytes(length, ByteString::copyFrom))
            .build();
  }

  private static <Q> Function<Q, ParsedRequest.Change> key(Function<Q, KeyCommand> read) {
    return request -> new ParsedRequest.ChangeKey(read.apply(request));
  }

  /** Makes a command that says no more than which key or version is meant, and why. */
  private static KeyCommand named(String text, String reason, Named command) {
    KeyVersionName name = RequestFieldParser.keyVersionName(text);
    return command.of(name.key(), name.version(), RequestFieldParser.reason(reason));
  }

  @FunctionalInterface
  private interface Named {
    KeyCommand of(KeyName key, int version, String reason);
  }

  private static KeyCommand revoke(RevokeKeyRequest request) {
    KeyVersionName name = RequestFieldParser.keyVersionName(request.getName());
    RevocationReason reason = KeyMessages.reason("reason", request.getReasonValue());
    var unused =
        RequestFieldParser.text("comment", request.getComment(), KeyCommand.MAX_REASON_LENGTH);
    Instant compromisedAt =
        request.hasCompromiseTime()
            ? RequestFieldParser.timestamp("compromise_time", request.getCompromiseTime())
            : null;
    if (compromisedAt != null && !reason.isCompromise()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "compromise_time",
          "compromise_time is allowed only if the reason is a compromise");
    }
    return new KeyCommand.Revoke(name.key(), name.version(), reason, compromisedAt);
  }

  /** Settles the material of the first version. */
  private static final class Create
      implements Operation<CreateKeyRequest, CreateKeyResponse, Dependencies> {
    @Override
    public CreateKeyRequest complete(CreateKeyRequest request, Dependencies deps) {
      return CreateKeyParser.complete(
          CreateKeyParser.markImport(request, deps.featureLevel().getAsInt()));
    }

    @Override
    public Settled standIn() {
      return Settled.ofMaterial(NO_MATERIAL, 0);
    }

    @Override
    public boolean settlesSlowly(CreateKeyRequest request, Dependencies deps) {
      KeyAlgorithm algorithm = KeyMessages.algorithm("algorithm", request.getAlgorithmValue());
      return !algorithm.isSecretKey();
    }

    @Override
    public Settled settle(
        CreateKeyRequest request, Dependencies deps, @Nullable RejectionReason refused) {
      KeyName name = CreateKeyParser.name(request);
      KeyAlgorithm algorithm = KeyMessages.algorithm("algorithm", request.getAlgorithmValue());
      KeyUsages usages = KeyUsageMessages.usages(request);
      KeyMaterialService materials = deps.materials();
      byte[] sealed = request.getSealedMaterial().toByteArray();
      KeyVersionName first = new KeyVersionName(name, Math.max(1, request.getFirstVersion()));
      if (!request.getRegistered() && sealed.length == 0) {
        return materials.generate(first, algorithm, usages, request.getAttributesCount() > 0);
      }
      WrappedMaterial material =
          request.getRegistered()
              ? RequestFieldParser.value(
                  "material",
                  () ->
                      materials.register(
                          first, algorithm, usages, request.getMaterial().toByteArray()))
              : RequestFieldParser.value(
                  "sealed_material", () -> materials.adopt(first, algorithm, usages, sealed));
      return Settled.ofMaterial(material, 0);
    }

    @Override
    public ParsedRequest.Change read(CreateKeyRequest request, Settled settled) {
      return new ParsedRequest.ChangeKey(
          CreateKeyParser.of(
              request, RequestFieldParser.settled(settled.material()), settled.digests()));
    }

    @Override
    public CompletableFuture<CreateKeyResponse> answer(
        CreateKeyRequest request, CommandOutcome outcome, Dependencies deps) {
      return CompletableFuture.completedFuture(
          OperationRegistry.showing(CreateKeyResponse.getDefaultInstance(), outcome));
    }
  }

  /**
   * Settles the material of the next version. It is bound to the number of that version before the
   * log decides which number is next: if another rotation comes first, new material is made.
   */
  private static final class Rotate
      implements Operation<RotateKeyRequest, RotateKeyResponse, Dependencies> {
    @Override
    public RotateKeyRequest complete(RotateKeyRequest request, Dependencies deps) {
      int version =
          CreateKeyParser.importedVersion("imported_version", request.getImportedVersion());
      if (request.getSealedMaterial().isEmpty() != (version == 0)) {
        throw RequestRejectedException.ofField(
            ErrorCatalog.INVALID_ARGUMENT,
            "imported_version",
            "set both sealed_material and imported_version, or neither");
      }
      return request;
    }

    @Override
    public Settled standIn() {
      return Settled.ofMaterial(NO_MATERIAL, 1);
    }

    @Override
    public boolean settlesSlowly(RotateKeyRequest request, Dependencies deps) {
      Key key = deps.queries().stored(RequestFieldParser.keyName(request.getName()));
      return key != null && !key.algorithm().isSecretKey();
    }

    @Override
    public Settled settle(
        RotateKeyRequest request, Dependencies deps, @Nullable RejectionReason refused) {
      KeyName name = RequestFieldParser.keyName(request.getName());
      Key key = deps.queries().stored(name);
      if (request.getImportedVersion() != 0) {
        return Settled.ofMaterial(
            key == null ? NO_MATERIAL : imported(request, key, deps), request.getImportedVersion());
      }
      if (key == null) {
        // The log says that there is no such key, after it has evaluated the permission.
        return Settled.ofMaterial(
            deps.materials().generate(name, 1, KeyAlgorithm.AES_256, KeyUsages.DATA_ENCRYPTION), 1);
      }
      KeyVersionName next = new KeyVersionName(name, deps.queries().nextVersion(key));
      return deps.materials()
          .generate(next, key.algorithm(), key.usages(), request.getAttributesCount() > 0)
          .forVersion(next.version());
    }

    private static WrappedMaterial imported(RotateKeyRequest request, Key key, Dependencies deps) {
      KeyVersionName name = new KeyVersionName(key.name(), request.getImportedVersion());
      byte[] sealed = request.getSealedMaterial().toByteArray();
      return RequestFieldParser.value(
          "sealed_material",
          () -> deps.materials().adopt(name, key.algorithm(), key.usages(), sealed));
    }

    @Override
    public ParsedRequest.Change read(RotateKeyRequest request, Settled settled) {
      boolean isImported = request.getImportedVersion() != 0;
      return new ParsedRequest.ChangeKey(
          new KeyCommand.Rotate(
              RequestFieldParser.keyName(request.getName()),
              isImported ? request.getImportedVersion() : settled.newVersion(),
              RequestFieldParser.settled(settled.material()),
              RequestFieldParser.reason(request.getReason()),
              isImported,
              new NewVersion(
                  AttributeOperations.parse(request.getAttributesList()),
                  settled.digests(),
                  false)));
    }

    @Override
    public CompletableFuture<RotateKeyResponse> answer(
        RotateKeyRequest request, CommandOutcome outcome, Dependencies deps) {
      RotateKeyResponse response =
          OperationRegistry.showing(RotateKeyResponse.getDefaultInstance(), outcome);
      if (request.getAttributesCount() > 0) {
        return CompletableFuture.completedFuture(response);
      }
      Key key = (Key) Objects.requireNonNull(outcome.resource());
      return deps.queries()
          .read(() ->
              response.toBuilder()
                  .addAllWarnings(new KmipWarnings(deps.queries()).afterRotation(key))
                  .build());
    }
  }

  private static final class Update
      implements Operation<UpdateKeyRequest, UpdateKeyResponse, Dependencies> {
    @Override
    public UpdateKeyRequest complete(UpdateKeyRequest request, Dependencies deps) {
      return UpdateKeyParser.requireLevel(request, deps.featureLevel().getAsInt());
    }

    @Override
    public ParsedRequest.Change read(UpdateKeyRequest request, Settled settled) {
      return new ParsedRequest.ChangeKey(UpdateKeyParser.of(request));
    }

    @Override
    public CompletableFuture<UpdateKeyResponse> answer(
        UpdateKeyRequest request, CommandOutcome outcome, Dependencies deps) {
      return CompletableFuture.completedFuture(
          OperationRegistry.showing(UpdateKeyResponse.getDefaultInstance(), outcome));
    }
  }

  /** Answers with the last use of the version: does anybody need it still? */
  private static final class ScheduleDestruction
      implements Operation<ScheduleDestructionRequest, ScheduleDestructionResponse, Dependencies> {
    @Override
    public ScheduleDestructionRequest complete(
        ScheduleDestructionRequest request, Dependencies deps) {
      return request.hasAfter()
          ? request
          : request.toBuilder()
              .setAfter(TimeMessages.of(KeyCommand.ScheduleDestruction.DEFAULT))
              .build();
    }

    @Override
    public ParsedRequest.Change read(ScheduleDestructionRequest request, Settled settled) {
      KeyVersionName name = RequestFieldParser.keyVersionName(request.getName());
      String reason = RequestFieldParser.reason(request.getReason());
      long revision = UpdateKeyParser.revision("etag", request.getEtag());
      return new ParsedRequest.ChangeKey(
          RequestFieldParser.value(
              "after",
              () ->
                  new KeyCommand.ScheduleDestruction(
                      name.key(),
                      name.version(),
                      RequestFieldParser.duration("after", request.getAfter()),
                      reason,
                      revision)));
    }

    @Override
    public CompletableFuture<ScheduleDestructionResponse> answer(
        ScheduleDestructionRequest request, CommandOutcome outcome, Dependencies deps) {
      Key key = (Key) Objects.requireNonNull(outcome.resource());
      return deps.queries()
          .read(() ->
              ScheduleDestructionResponse.newBuilder()
                  .setKey(KeyMessages.key(key))
                  .setVersion(
                      KeyMessages.version(
                          RequestRejectedException.valueOf(
                              deps.queries()
                                  .key(RequestFieldParser.keyVersionName(request.getName())))))
                  .build());
    }
  }

  private static final class CancelDestruction
      implements Operation<CancelDestructionRequest, CancelDestructionResponse, Dependencies> {
    @Override
    public ParsedRequest.Change read(CancelDestructionRequest request, Settled settled) {
      return new ParsedRequest.ChangeKey(
          named(request.getName(), request.getReason(), KeyCommand.CancelDestruction::new));
    }

    @Override
    public CompletableFuture<CancelDestructionResponse> answer(
        CancelDestructionRequest request, CommandOutcome outcome, Dependencies deps) {
      KeyVersionName name = RequestFieldParser.keyVersionName(request.getName());
      CancelDestructionResponse response =
          OperationRegistry.showing(CancelDestructionResponse.getDefaultInstance(), outcome);
      return deps.queries()
          .read(() ->
              response.toBuilder()
                  .addAllWarnings(new KmipWarnings(deps.queries()).afterCancellation(name))
                  .build());
    }
  }
}
