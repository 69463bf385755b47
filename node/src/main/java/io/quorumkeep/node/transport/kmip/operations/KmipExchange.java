// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.grpc.Status;
import io.quorumkeep.node.api.RefusalTracker;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One request message on its way to its response. Its batch items run in order, and each is judged
 * and recorded by itself.
 */
public final class KmipExchange {
  private static final int MAX_BATCH_ITEMS = 256;
  private static final int SUCCESS = 0;
  private static final int OPERATION_FAILED = 1;
  private static final int CONTINUE = 1;
  private static final int STOP = 2;
  private static final int UNDO = 3;
  private static final int MANDATORY = 1;

  /** Of a response without its batch items. */
  private static final int HEADER_BYTES = 88;

  /** Some clients have small buffers, and a message may quote the request. */
  private static final int MAX_MESSAGE_LENGTH = 400;

  private final KmipSession session;
  private final ProtocolVersion version;
  private final List<Ttlv> requests;
  private final boolean continues;
  private final IntPredicate room;
  private final List<Ttlv> responses = new ArrayList<>();
  private final CompletableFuture<Optional<Ttlv>> done = new CompletableFuture<>();
  private int bytesLeft;
  private @Nullable ObjectId placeholder;

  private KmipExchange(
      KmipSession session, ProtocolVersion version, Ttlv message, int maxBytes, IntPredicate room) {
    this.session = session;
    this.version = version;
    this.requests = message.all(Tag.BATCH_ITEM);
    this.room = room;
    Ttlv header = message.require(Tag.REQUEST_HEADER);
    if (requests.isEmpty() || header.require(Tag.BATCH_COUNT).asInteger() != requests.size()) {
      throw ResultReason.INVALID_MESSAGE.because("Batch Count must be the number of batch items");
    }
    if (requests.size() > MAX_BATCH_ITEMS) {
      throw ResultReason.SERVER_LIMIT_EXCEEDED.because("a batch may have at most 256 items");
    }
    int onError = header.read(Tag.BATCH_ERROR_CONTINUATION_OPTION, Ttlv::asEnumeration, STOP);
    if (onError < CONTINUE || onError > UNDO || (onError == UNDO && requests.size() > 1)) {
      throw ResultReason.FEATURE_NOT_SUPPORTED.because(
          "a batch can stop or continue, but not be undone");
    }
    if (header.read(
        Tag.ASYNCHRONOUS_INDICATOR,
        each -> each.type() == Ttlv.Type.ENUMERATION && each.asEnumeration() == MANDATORY,
        false)) {
      throw ResultReason.FEATURE_NOT_SUPPORTED.because("all responses are synchronous");
    }
    this.continues = onError == CONTINUE;
    int wanted = header.read(Tag.MAXIMUM_RESPONSE_SIZE, Ttlv::asInteger, 0);
    this.bytesLeft = (wanted > 0 ? Math.min(wanted, maxBytes) : maxBytes) - HEADER_BYTES;
  }

  /**
   * Answers a message. A credential in its header means nothing: the certificate names the caller.
   *
   * @param room reserves memory for so many bytes of the response, if there is any
   * @return empty if the connection must be closed instead, because another node may do better, or
   *     because the outcome is unknown, which KMIP cannot say
   */
  public static CompletableFuture<Optional<Ttlv>> answer(
      KmipSession session, Ttlv message, int maxBytes, IntPredicate room) {
    ProtocolVersion version = ProtocolVersion.V1_0;
    try {
      Ttlv named =
          message
              .only(List.of(Tag.REQUEST_HEADER, Tag.BATCH_ITEM))
              .require(Tag.REQUEST_HEADER)
              .require(Tag.PROTOCOL_VERSION);
      ProtocolVersion known = ProtocolVersion.of(named);
      if (known == null) {
        version =
            named.require(Tag.PROTOCOL_VERSION_MAJOR).asInteger() < 2
                ? ProtocolVersion.V1_4
                : ProtocolVersion.V2_1;
        throw ResultReason.UNSUPPORTED_PROTOCOL_VERSION.because(
            "this server speaks KMIP 1.0 to 1.4, 2.0 and 2.1");
      }
      version = known;
      KmipExchange exchange = new KmipExchange(session, version, message, maxBytes, room);
      exchange.next();
      return exchange.done;
    } catch (KmipException refused) {
      session.observer().finished(KmipSession.FRONT, "none", KmipErrors.codeOf(refused), 0);
      return CompletableFuture.completedFuture(
          Optional.of(refusal(version, session.time().now(), refused)));
    }
  }

  /** The response to a message that is refused as a whole. */
  public static Ttlv refusal(ProtocolVersion version, Instant now, KmipException why) {
    return message(version, now, List.of(failure(version, Ttlv.structure(Tag.BATCH_ITEM), why)));
  }

  private void next() {
    Ttlv request = requests.get(responses.size());
    long began = session.time().nanos();
    KmipOperation operation = null;
    KmipCall call = null;
    CompletableFuture<Ttlv> payload;
    try {
      operation = KmipOperation.of(request.require(Tag.OPERATION).asEnumeration());
      if (operation == null) {
        throw ResultReason.OPERATION_NOT_SUPPORTED.because("this operation is not supported");
      }
      requireNoCriticalExtension(request);
      Ttlv fields =
          request.read(
              Tag.REQUEST_PAYLOAD, Function.identity(), Ttlv.structure(Tag.REQUEST_PAYLOAD));
      call = new KmipCall(session, version, fields, placeholder);
      payload = operation.answer(call);
    } catch (RuntimeException e) {
      payload = CompletableFuture.failedFuture(e);
    }
    Item item = new Item(request, operation == null ? "none" : operation.name(), call, began);
    var unused =
        payload
            .handle(Outcome::new)
            .thenCompose(outcome -> conclude(item, outcome.payload(), outcome.failure()))
            .thenAcceptAsync(
                goesOn -> {
                  if (goesOn) {
                    next();
                  }
                },
                session.thread())
            .exceptionally(bug -> {
              done.completeExceptionally(bug);
              return null;
            });
  }

  private record Item(Ttlv request, String operation, @Nullable KmipCall call, long began) {}

  private record Outcome(Ttlv payload, @Nullable Throwable failure) {}

  private static void requireNoCriticalExtension(Ttlv request) {
    for (Ttlv extension : request.all(Tag.MESSAGE_EXTENSION)) {
      if (extension.read(Tag.CRITICALITY_INDICATOR, Ttlv::asBoolean, false)) {
        throw ResultReason.FEATURE_NOT_SUPPORTED.because("no message extension is supported");
      }
    }
  }

  /** Records a refusal that the log has not recorded, and then responds to the item. */
  private CompletableFuture<Boolean> conclude(
      Item item, Ttlv payload, @Nullable Throwable failure) {
    Throwable why = failure == null ? unlessItFits(item, payload) : failure;
    KmipCall call = item.call();
    RefusalTracker refusals = call == null ? new RefusalTracker() : call.refusals();
    // A change whose response does not fit has taken effect, so its record is right.
    if (why == null
        || refusals.isRecorded()
        || (failure == null && !refusals.hasUsedKey())
        || (call != null && call.isOutcomeUnknown())) {
      return CompletableFuture.completedFuture(respond(item, payload, why));
    }
    ResultReason error = KmipErrors.of(why).reason();
    CommandBody.Refusal refusal =
        refusals.refusal(
            resourceOf(call), KmipErrors.recordedReason(error), item.operation(), error.name());
    return session
        .gateway()
        .recordRefusal(
            session.origin(), session.timeout(), session.gateway().newRequestId(), refusal)
        .thenApplyAsync(recorded -> respond(item, payload, why), session.thread());
  }

  /** The key that an item names, or else all keys of the namespace. */
  private String resourceOf(@Nullable KmipCall call) {
    ObjectId named = call == null ? null : call.namedObject();
    return named == null
        ? ResourcePattern.allKeysOf(session.namespace()).text()
        : named.keyName().toString();
  }

  /** Adds the response to an item, and says whether another item follows. */
  private boolean respond(Item item, Ttlv payload, @Nullable Throwable why) {
    KmipCall call = item.call();
    session
        .observer()
        .finished(
            KmipSession.FRONT,
            item.operation(),
            why == null ? Status.Code.OK : KmipErrors.codeOf(why),
            session.time().nanos() - item.began());

    // After the first item, closing would withhold the results of the earlier ones.
    if ((call != null && call.isOutcomeUnknown())
        || (why != null && KmipErrors.isOfThisNode(why) && responses.isEmpty())) {
      responses.forEach(Ttlv::wipe);
      done.complete(Optional.empty());
      return false;
    }
    responses.add(
        why == null
            ? success(item.request(), payload)
            : failure(version, item.request(), KmipErrors.of(why)));
    placeholder = call == null || why != null ? null : call.placeholder();
    if (responses.size() < requests.size() && (why == null || continues)) {
      return true;
    }
    done.complete(Optional.of(message(version, session.time().now(), responses)));
    return false;
  }

  private @Nullable KmipException unlessItFits(Item item, Ttlv payload) {
    int size = success(item.request(), payload).size();
    if (size <= bytesLeft && room.test(size)) {
      bytesLeft -= size;
      return null;
    }
    payload.wipe();
    return size > bytesLeft
        ? ResultReason.RESPONSE_TOO_LARGE.because("the response needs " + size + " bytes")
        : overloaded();
  }

  /** The refusal of a request or a response that the node has no memory for. */
  public static KmipException overloaded() {
    return ResultReason.SERVER_LIMIT_EXCEEDED.because(
        "OVERLOADED: this node is overloaded; try again");
  }

  private static Ttlv success(Ttlv request, Ttlv payload) {
    return item(request, List.of(Ttlv.enumeration(Tag.RESULT_STATUS, SUCCESS), payload));
  }

  private static Ttlv failure(ProtocolVersion version, Ttlv request, KmipException why) {
    String text = String.valueOf(why.getMessage());
    return item(
        request,
        List.of(
            Ttlv.enumeration(Tag.RESULT_STATUS, OPERATION_FAILED),
            Ttlv.enumeration(Tag.RESULT_REASON, why.reason().numberIn(version)),
            Ttlv.text(
                Tag.RESULT_MESSAGE,
                text.substring(0, Math.min(text.length(), MAX_MESSAGE_LENGTH)))));
  }

  /** Repeats the operation and the ID of the request, as far as it has them. */
  private static Ttlv item(Ttlv request, List<Ttlv> result) {
    List<Ttlv> fields = new ArrayList<>();
    if (request.type() == Ttlv.Type.STRUCTURE) {
      request.all(Tag.OPERATION).stream().limit(1).forEach(fields::add);
      request.all(Tag.UNIQUE_BATCH_ITEM_ID).stream().limit(1).forEach(fields::add);
    }
    fields.addAll(result);
    return Ttlv.structure(Tag.BATCH_ITEM, fields);
  }

  private static Ttlv message(ProtocolVersion version, Instant now, List<Ttlv> items) {
    Ttlv header =
        Ttlv.structure(
            Tag.RESPONSE_HEADER,
            version.encode(),
            Ttlv.time(Tag.TIME_STAMP, now),
            Ttlv.integer(Tag.BATCH_COUNT, items.size()));
    return Ttlv.structure(
        Tag.RESPONSE_MESSAGE, Stream.concat(Stream.of(header), items.stream()).toList());
  }
}
