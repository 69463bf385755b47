// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.StoredEscrowCopy;
import io.quorumkeep.node.keys.material.BackupRecovery;
import io.quorumkeep.node.keys.material.EscrowCopyFactory;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.query.EscrowQueries;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.ArchiveImage;
import io.quorumkeep.v1.ArchiveKeyVersionRequest;
import io.quorumkeep.v1.ArchiveKeyVersionResponse;
import io.quorumkeep.v1.DeleteImageRequest;
import io.quorumkeep.v1.DeleteImageResponse;
import io.quorumkeep.v1.GetImageRequest;
import io.quorumkeep.v1.GetImageResponse;
import io.quorumkeep.v1.ListImagesRequest;
import io.quorumkeep.v1.ListImagesResponse;
import io.quorumkeep.v1.PlanRecoveryRequest;
import io.quorumkeep.v1.PlanRecoveryResponse;
import io.quorumkeep.v1.RecoverKeyVersionRequest;
import io.quorumkeep.v1.RecoverKeyVersionResponse;
import io.quorumkeep.v1.VerifyImageRequest;
import io.quorumkeep.v1.VerifyImageResponse;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The operations of {@code ArchiveService}. */
public final class EscrowOperations {
  /** The number of {@code ArchiveKeyVersion}, which nodes also ask for by themselves. */
  public static final int ARCHIVE_KEY_VERSION = 53;

  private EscrowOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(
      KeyMaterialService materials,
      EscrowCopyFactory images,
      StateQueries queries,
      EscrowQueries archive,
      BackupRecovery recovery) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.add(
        ArchiveKeyVersionRequest.getDefaultInstance(),
        ArchiveKeyVersionResponse.getDefaultInstance(),
        new ArchiveKeyVersion());
    to.add(
        RecoverKeyVersionRequest.getDefaultInstance(),
        RecoverKeyVersionResponse.getDefaultInstance(),
        new Recover());
    to.add(
        GetImageRequest.getDefaultInstance(), GetImageResponse.getDefaultInstance(), new Export());
    to.change(
        DeleteImageRequest.getDefaultInstance(),
        DeleteImageResponse.getDefaultInstance(),
        request -> {
          KeyVersionName name = RequestFieldParser.version(request.getName());
          String proposal = RequestFieldParser.optionalProposal(request.getProposal());
          String reason = RequestFieldParser.reason(request.getReason());
          return new ParsedRequest.ChangeKey(
              new KeyCommand.DeleteImage(name.key(), name.version(), proposal, reason));
        });
    to.question(
        VerifyImageRequest.getDefaultInstance(),
        VerifyImageResponse.getDefaultInstance(),
        request -> {
          KeyVersionName name = RequestFieldParser.version(request.getName());
          return (visibility, deps) ->
              EscrowMessages.verified(
                  RequestRejectedException.valueOf(
                      deps.archive().verify(name, deps.images()::content)));
        });
    to.question(
        ListImagesRequest.getDefaultInstance(),
        ListImagesResponse.getDefaultInstance(),
        EscrowOperations::list);
    to.question(
        PlanRecoveryRequest.getDefaultInstance(),
        PlanRecoveryResponse.getDefaultInstance(),
        EscrowOperations::plan);
    return to;
  }

  private static OperationGroup.Reply<PlanRecoveryResponse, Dependencies> plan(
      PlanRecoveryRequest request) {
    PageRequest page =
        PageRequest.of(
            request.toBuilder().clearPayload().build(),
            request.getPageSize(),
            request.getPageToken());
    KeyName key = parentKey(request.getParent());
    String namespace =
        key == null ? RequestFieldParser.namespace(request.getParent()) : key.namespace();
    KeyVersionName after = after(namespace, page.afterText());
    return (visibility, deps) -> {
      BackupRecovery.Candidates found =
          deps.recovery().candidates(namespace, key, after, page.size());
      PlanRecoveryResponse.Builder response = PlanRecoveryResponse.newBuilder();
      for (KeyVersionName name : found.destroyed()) {
        if (visibility.sees(Permission.READ_ARCHIVE, name.key())) {
          response.addVersions(
              EscrowMessages.planned(
                  name,
                  RequestFieldParser.value(
                      "payload",
                      () ->
                          deps.recovery()
                              .tryOut(
                                  name,
                                  request.getPayload().toByteArray(),
                                  visibility.principal()))));
        }
      }
      KeyVersionName last = found.last();
      return response
          .setNextPageToken(last == null ? "" : page.token(last.key().key() + "." + last.version()))
          .build();
    };
  }

  private static OperationGroup.Reply<ListImagesResponse, Dependencies> list(
      ListImagesRequest request) {
    PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    KeyName key = parentKey(request.getParent());
    String namespace =
        key == null ? RequestFieldParser.namespace(request.getParent()) : key.namespace();
    KeyVersionName after = after(namespace, page.afterText());
    return (visibility, deps) -> {
      Page<StoredEscrowCopy, ArchiveImage> found =
          page.of(
              deps.archive().list(namespace, key, after, page.size() + 1, visibility),
              EscrowMessages::image);
      return ListImagesResponse.newBuilder()
          .addAllImages(found.messages())
          .setNextPageToken(found.next(last -> last.name().key() + "." + last.version()))
          .build();
    };
  }

  /** Null if the parent is a namespace. */
  private static @Nullable KeyName parentKey(String parent) {
    if (!parent.contains("/keys/")) {
      return null;
    }
    KeyVersionName key = RequestFieldParser.keyVersionName("parent", parent);
    if (key.version() != 0) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_NAME,
          "parent",
          "the parent must be a namespace or a key, not a version");
    }
    return key.key();
  }

  private static @Nullable KeyVersionName after(String namespace, String text) {
    if (text.isEmpty()) {
      return null;
    }
    int dot = text.lastIndexOf('.');
    try {
      KeyName name = new KeyName(namespace, text.substring(0, Math.max(0, dot)));
      return KeyVersionName.parse(name + "/versions/" + text.substring(dot + 1));
    } catch (IllegalArgumentException e) {
      throw PageRequest.invalid();
    }
  }

  /** Makes the escrow copy only after the log has said that it may be made. */
  private static final class ArchiveKeyVersion
      implements Operation<ArchiveKeyVersionRequest, ArchiveKeyVersionResponse, Dependencies> {
    @Override
    public Settled settle(
        ArchiveKeyVersionRequest request, Dependencies deps, @Nullable RejectionReason refused) {
      return refused == RejectionReason.ARCHIVE_IMAGE_REQUIRED
          ? Settled.ofEscrowCopy(
              deps.images().make(RequestFieldParser.version(request.getName())), null)
          : Settled.NOTHING;
    }

    @Override
    public ParsedRequest.Change read(ArchiveKeyVersionRequest request, Settled settled) {
      KeyVersionName name = RequestFieldParser.version(request.getName());
      Permission permission = settled.imageFor();
      return new ParsedRequest.ChangeKey(
          new KeyCommand.Archive(
              name.key(),
              name.version(),
              settled.image(),
              permission == null ? Permission.ARCHIVE_KEY : permission));
    }

    @Override
    public CompletableFuture<ArchiveKeyVersionResponse> answer(
        ArchiveKeyVersionRequest request, CommandOutcome outcome, Dependencies deps) {
      return deps.queries()
          .read(() ->
              ArchiveKeyVersionResponse.newBuilder()
                  .setImage(EscrowMessages.image(image(request.getName(), deps)))
                  .build());
    }
  }

  private static StoredEscrowCopy image(String name, Dependencies deps) {
    return RequestRejectedException.valueOf(deps.archive().image(RequestFieldParser.version(name)));
  }

  /** Wraps the material in the payload for its version again. The payload never enters the log. */
  private static final class Recover
      implements Operation<RecoverKeyVersionRequest, RecoverKeyVersionResponse, Dependencies> {
    @Override
    public boolean settlesSlowly(RecoverKeyVersionRequest request, Dependencies deps) {
      return request.getFromBackup();
    }

    @Override
    public Settled settle(
        RecoverKeyVersionRequest request, Dependencies deps, @Nullable RejectionReason refused) {
      KeyVersionName name = RequestFieldParser.version(request.getName());
      if (request.getPayload().isEmpty()) {
        throw RequestFieldParser.unset("payload");
      }
      if (request.getFromBackup()) {
        // The search is costly, so it waits until the log has checked the grants and the approvals.
        return refused == null
            ? Settled.NOTHING
            : RequestFieldParser.value(
                "payload", () -> deps.recovery().settle(name, request.getPayload().toByteArray()));
      }
      return RequestFieldParser.value(
          "payload", () -> deps.materials().recover(name, request.getPayload().toByteArray()));
    }

    @Override
    public ParsedRequest.Change read(RecoverKeyVersionRequest request, Settled settled) {
      KeyVersionName name = RequestFieldParser.version(request.getName());
      if (request.getFromBackup()) {
        return new ParsedRequest.ChangeKey(
            new KeyCommand.RecoverFromBackup(
                name.key(),
                name.version(),
                settled.destroyed(),
                settled.material(),
                RequestFieldParser.optionalProposal(request.getProposal()),
                request.getKeepProposal(),
                RequestFieldParser.reason(request.getReason())));
      }
      if (request.getKeepProposal()) {
        throw RequestRejectedException.ofField(
            ErrorCatalog.INVALID_ARGUMENT, "keep_proposal", "keep_proposal needs from_backup");
      }
      return new ParsedRequest.ChangeKey(
          new KeyCommand.Recover(
              name.key(),
              name.version(),
              RequestFieldParser.settled(settled.commitment()),
              settled.material(),
              RequestFieldParser.optionalProposal(request.getProposal()),
              RequestFieldParser.reason(request.getReason())));
    }

    @Override
    public CompletableFuture<RecoverKeyVersionResponse> answer(
        RecoverKeyVersionRequest request, CommandOutcome outcome, Dependencies deps) {
      return CompletableFuture.completedFuture(
          OperationRegistry.showing(RecoverKeyVersionResponse.getDefaultInstance(), outcome));
    }
  }

  /** Changes nothing, but may need a proposal that others approved. */
  private static final class Export
      implements Operation<GetImageRequest, GetImageResponse, Dependencies> {
    @Override
    public ParsedRequest.Change read(GetImageRequest request, Settled settled) {
      var unused = RequestFieldParser.version(request.getName());
      return new ParsedRequest.Read(RequestFieldParser.optionalProposal(request.getProposal()));
    }

    @Override
    public CompletableFuture<GetImageResponse> answer(
        GetImageRequest request, CommandOutcome outcome, Dependencies deps) {
      return deps.queries()
          .read(() -> {
            StoredEscrowCopy image = image(request.getName(), deps);
            byte[] content = deps.images().content(image);
            if (content == null) {
              throw new RequestFailedException(RequestFailure.MATERIAL_UNREADABLE);
            }
            return GetImageResponse.newBuilder()
                .setImage(EscrowMessages.image(image))
                .setContent(UnsafeByteOperations.unsafeWrap(content))
                .build();
          });
    }
  }
}
