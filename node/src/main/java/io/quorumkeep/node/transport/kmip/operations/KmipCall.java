// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.RefusalTracker;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.SetAttributesRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One batch item, and the way from it to the gateway. */
final class KmipCall {
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  private static final int ID_PLACEHOLDER = 1;

  /** KMIP has no request ID, so a client cannot retry safely. The node does that for it. */
  private static final Set<ErrorCatalog> TRANSIENT =
      Set.of(
          ErrorCatalog.NO_LEADER,
          ErrorCatalog.OUTCOME_UNKNOWN,
          ErrorCatalog.OVERLOADED,
          ErrorCatalog.TOO_MUCH_CONTENTION,
          ErrorCatalog.IMAGES_INCOMPLETE);

  private final KmipSession session;
  private final AttributeCodec codec;
  private final Ttlv payload;
  private final long deadline;
  private final RefusalTracker refusals = new RefusalTracker();
  private @Nullable ObjectId placeholder;
  private boolean isOutcomeUnknown;

  KmipCall(
      KmipSession session, ProtocolVersion version, Ttlv payload, @Nullable ObjectId placeholder) {
    this.session = session;
    this.codec = new AttributeCodec(version);
    this.payload = payload;
    this.placeholder = placeholder;
    this.deadline = session.time().nanos() + session.timeout().toNanos();
  }

  KmipSession session() {
    return session;
  }

  Ttlv payload() {
    return payload;
  }

  AttributeCodec codec() {
    return codec;
  }

  ProtocolVersion version() {
    return codec.version();
  }

  String parent() {
    return "namespaces/" + session.namespace();
  }

  /** The object that the payload names, or else the one that the last item left. */
  ObjectId id() {
    Ttlv named = payload.find(Tag.UNIQUE_IDENTIFIER);
    if (named != null
        && (named.type() != Ttlv.Type.ENUMERATION || named.asEnumeration() != ID_PLACEHOLDER)) {
      return ObjectId.parse(session.namespace(), named.asText());
    }
    if (placeholder == null) {
      throw ResultReason.MISSING_DATA.because(
          "there is no Unique Identifier, and no earlier item left one");
    }
    return placeholder;
  }

  /** As {@link #id}, but null if the payload names no object. */
  @Nullable ObjectId namedObject() {
    try {
      return id();
    } catch (KmipException none) {
      return null;
    }
  }

  @Nullable ObjectId placeholder() {
    return placeholder;
  }

  void leave(@Nullable ObjectId id) {
    placeholder = id;
  }

  /** Whether a change may have taken effect although its request failed. */
  boolean isOutcomeUnknown() {
    return isOutcomeUnknown;
  }

  /**
   * The change took effect, but its result cannot be used, so the client must not be told either.
   */
  void withholdOutcome() {
    isOutcomeUnknown = true;
  }

  RefusalTracker refusals() {
    return refusals;
  }

  boolean hasTimeLeft() {
    return deadline - session.time().nanos() > 2 * RETRY_DELAY.toNanos();
  }

  static Ttlv response(@Nullable Ttlv... fields) {
    return Ttlv.structure(Tag.RESPONSE_PAYLOAD, fields);
  }

  /** Sends a request that holds no secret, for a response that holds none. */
  <A extends Message> CompletableFuture<A> ask(Message request) {
    return ask(() -> request, (A response) -> response);
  }

  /**
   * Hands a request to the gateway, as {@link ApiGateway#answer} says. The future completes on the
   * plane's thread.
   *
   * @param request makes it again for each attempt, because the gateway overwrites its secrets
   */
  <A extends Message, T> CompletableFuture<T> ask(
      Supplier<Message> request, Function<A, T> reader) {
    CompletableFuture<T> result = new CompletableFuture<>();
    attempt(request, reader, session.gateway().newRequestId(), result);
    return result;
  }

  private <A extends Message, T> void attempt(
      Supplier<Message> request, Function<A, T> reader, RequestId id, CompletableFuture<T> result) {
    Message message = request.get();
    Duration left =
        Duration.ofNanos(Math.max(RETRY_DELAY.toNanos(), deadline - session.time().nanos()));
    var unused =
        session
            .gateway()
            .answer(session.origin(), left, message, id, (A response) -> read(response, reader))
            .whenCompleteAsync(
                (read, failure) -> {
                  if (failure == null) {
                    isOutcomeUnknown = false;
                    read.accept(result);
                  } else if (isTransient(failure, message) && hasTimeLeft()) {
                    var unusedRetry =
                        session
                            .thread()
                            .schedule(
                                () -> attempt(request, reader, id, result),
                                RETRY_DELAY.toNanos(),
                                TimeUnit.NANOSECONDS);
                  } else {
                    refusals.failed(message, failure);
                    result.completeExceptionally(failure);
                  }
                },
                session.thread());
  }

  /** The gateway would report what the reader refuses as an internal error. */
  private <A extends Message, T> Consumer<CompletableFuture<T>> read(
      A response, Function<A, T> reader) {
    refusals.allowed(response);
    try {
      T value = reader.apply(response);
      return result -> result.complete(value);
    } catch (KmipException refusal) {
      return result -> result.completeExceptionally(refusal);
    }
  }

  private boolean isTransient(Throwable failure, Message request) {
    ErrorCatalog error = KmipErrors.causeOf(failure);
    if (error == ErrorCatalog.NOT_YET_OFF_SITE) {
      // A key that was created waits for its confirmation. Any other refusal would only be
      // repeated.
      isOutcomeUnknown = KmipErrors.isOutcomeUnknown(failure);
      return isOutcomeUnknown;
    }
    if (error == ErrorCatalog.OUTCOME_UNKNOWN || error == ErrorCatalog.DEADLINE_EXCEEDED) {
      isOutcomeUnknown |= ApiGateway.isRemembered(request);
    } else if (error != null && !TRANSIENT.contains(error) && !KmipErrors.isOfThisNode(failure)) {
      // The log has answered for this request ID, and so for all attempts.
      isOutcomeUnknown &= error == ErrorCatalog.AUDIT_OUTBOX_FULL;
    }
    return error != null && TRANSIENT.contains(error);
  }

  /** Reads an object. */
  CompletableFuture<ManagedObject> describe(ObjectId id) {
    return this.<GetKeyResponse>ask(GetKeyRequest.newBuilder().setName(id.versionName()).build())
        .thenApply(found -> {
          if (!ManagedObject.exists(id, found.getKey())) {
            throw ResultReason.OBJECT_NOT_FOUND.because(
                "KMIP has no object for this identifier, whose key is "
                    + found.getKey().getAlgorithm());
          }
          return new ManagedObject(id, found);
        });
  }

  /** Reads an object and changes it by its etag, again while others change its key in between. */
  CompletableFuture<Ttlv> change(
      ObjectId id, Function<ManagedObject, CompletableFuture<Ttlv>> change) {
    return describe(id)
        .thenCompose(change)
        .exceptionallyCompose(failure ->
            KmipErrors.causeOf(failure) == ErrorCatalog.ETAG_MISMATCH && hasTimeLeft()
                ? change(id, change)
                : CompletableFuture.failedFuture(failure));
  }

  /** Within {@link #change}: replaces attributes, and answers with the identifier and more. */
  CompletableFuture<Ttlv> setAttributes(
      ManagedObject object,
      List<KmipAttribute> removed,
      List<KmipAttribute> added,
      @Nullable Ttlv shown) {
    return ask(SetAttributesRequest.newBuilder()
            .setName(object.id().versionName())
            .setEtag(object.key().getEtag())
            .addAllAttributes(NewAttributes.withDistinctNames(object.changed(removed, added)))
            .build())
        .thenApply(done -> response(object.id().encode(), shown));
  }
}
