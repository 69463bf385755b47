// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.PercentEscapes;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.RefusalTracker;
import io.quorumkeep.node.api.auth.AuthenticationException;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.transport.trace.CallSpans;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One request on the HTTP plane, and the way from it to the gateway. */
public final class HttpCall {
  private static final byte[] NO_BODY = {};
  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;

  private final HttpRequest head;
  private final QueryStringDecoder target;
  private final HttpPeer peer;
  private final HttpApiServer.Dependencies deps;
  private final ProtocolAdapter adapter;
  private final CallSpans spans;
  private final AtomicBoolean hasChanged = new AtomicBoolean();
  private final RefusalTracker refusals = new RefusalTracker();
  private volatile @Nullable Origin lastOrigin;
  private volatile RequestId requestId;
  private byte[] body = NO_BODY;
  private volatile String asked = "";
  private volatile @Nullable AuthenticationException failedLogin;

  HttpCall(HttpRequest head, HttpPeer peer, HttpApiServer.Dependencies deps) {
    this.head = head;
    this.target = QueryStringDecoder.builder().semicolonIsNormalChar(true).build(head.uri());
    this.peer = peer;
    this.deps = deps;
    this.requestId = deps.gateway().newRequestId();
    List<ProtocolAdapter> adapters = deps.adapters();
    int taker = 0;
    while (taker < adapters.size() - 1 && !adapters.get(taker).takes(this)) {
      taker++;
    }
    this.adapter = adapters.get(taker);
    this.spans = deps.tracer().start(adapter.name(), adapter.name(), this::header);
  }

  public String verb() {
    return head.method().name();
  }

  /** The path as it was sent. Decoded, {@code %2F} could not be told from a slash. */
  public String rawPath() {
    return target.rawPath();
  }

  public String rawQuery() {
    return target.rawQuery();
  }

  /**
   * The decoded parameters.
   *
   * @throws HttpRefusal if they cannot be decoded
   */
  public Map<String, List<String>> query() {
    PercentEscapes.requireUtf8(target.rawQuery());
    try {
      return target.parameters();
    } catch (IllegalArgumentException e) {
      throw HttpRefusal.invalid("", "in a query, two hexadecimal digits must follow each %");
    }
  }

  /** The first header of this name, in any case; empty if there is none. */
  public String header(String name) {
    return head.headers().get(name, "");
  }

  public List<String> headers(String name) {
    return head.headers().getAll(name);
  }

  /** The body. It is overwritten when the response is there. */
  public byte[] body() {
    return body;
  }

  /**
   * Who the certificate of the connection names.
   *
   * @throws AuthenticationException if there is none, or it names nobody
   */
  public CallerIdentity certificate() {
    CallerIdentity certified = peer.certified();
    if (certified == null) {
      throw Objects.requireNonNull(peer.complaint());
    }
    return certified;
  }

  /** Who holds a token of this cluster. */
  public CompletableFuture<CallerIdentity> holderOf(String token, Authenticator authentication) {
    return authentication.ofToken(token, caller()).thenApply(peer.cas()::confirm);
  }

  /**
   * For the node's log, if a protocol adapter refuses a login with an error of its own protocol.
   */
  public void loginFailed(String reason) {
    failedLogin = new AuthenticationException(reason);
  }

  @Nullable AuthenticationException failedLogin() {
    return failedLogin;
  }

  /** Address and port of the caller. */
  String source() {
    return peer.source();
  }

  /** Tells callers apart by their addresses, for bounds on those who are not known yet. */
  public String caller() {
    return peer.caller();
  }

  /** As this node knows it. */
  public int featureLevel() {
    return deps.gateway().featureLevel();
  }

  /** The id under which the audit trail has this call: see {@link #ask}. */
  public RequestId requestId() {
    return requestId;
  }

  /** Takes the client's id for this call, so that a retry acts once. Before the first request. */
  public void useRequestId(RequestId id) {
    requestId = id;
  }

  /**
   * Hands a request to the gateway, as {@link ApiGateway#answer} says. Unless it brings an id, it
   * gets that of this call. Only further changes get new ones, since an id stands for one change.
   */
  public <A extends Message, T> CompletableFuture<T> ask(
      CallerIdentity who, Message request, Function<A, T> reader) {
    asked = request.getDescriptorForType().getName();
    Origin origin =
        new Origin(who.principal(), peer.source(), adapter.name(), peer.keyExchange(), who.login());
    lastOrigin = origin;
    RequestId id =
        ApiGateway.isRemembered(request) && hasChanged.getAndSet(true)
            ? deps.gateway().newRequestId()
            : requestId;
    spans.requested(request, id);
    Function<A, T> tracked =
        response -> {
          refusals.allowed(response);
          spans.responded(response);
          return reader.apply(response);
        };
    return deps.gateway()
        .answer(origin, deps.settings().requestTimeout(), request, id, tracked)
        .whenComplete((response, failure) -> {
          if (failure != null) {
            refusals.failed(request, failure);
          }
        });
  }

  /** Ends as the adapter's answer does. If that is a refusal of its own, it is recorded first. */
  CompletableFuture<HttpApiResponse> audited(CompletableFuture<HttpApiResponse> answer) {
    return answer
        .exceptionallyCompose(
            failure -> recordIfRefused(null, failure).thenCompose(recorded -> answer))
        .thenCompose(response -> recordIfRefused(response, null).thenApply(recorded -> response));
  }

  /** A refusal that comes before the adapter has seen a key does not depend on the key. */
  private CompletableFuture<Void> recordIfRefused(
      @Nullable HttpApiResponse response, @Nullable Throwable failure) {
    Origin origin = lastOrigin;
    CommandBody.Refusal refusal = null;
    if (refusals.hasSeenKey() && !refusals.isRecorded()) {
      if (failure != null && CompletionExceptions.unwrap(failure) instanceof HttpRefusal own) {
        refusal =
            refusals.refusal("*", adapter.reasonOf(own), adapter.callName(this), own.reason());
      } else if (response != null && response.code() >= BAD_REQUEST) {
        // Vault's API hides a key that is scheduled for destruction.
        RejectionReason reason =
            response.code() == NOT_FOUND
                ? RejectionReason.KEY_NOT_FOUND
                : RejectionReason.INVALID_ARGUMENT;
        refusal =
            refusals.refusal(
                "*", reason, adapter.callName(this), Integer.toString(response.code()));
      }
    }
    return origin == null || refusal == null
        ? CompletableFuture.completedFuture(null)
        : deps.gateway()
            .recordRefusal(origin, deps.settings().requestTimeout(), requestId, refusal);
  }

  /**
   * Whether a web page has made a browser send it. A browser shows its user's certificate for any
   * page, and the node serves none of its own. An address that the user has typed is of no page.
   */
  boolean isOfWebPage() {
    String site = header("Sec-Fetch-Site");
    return !header("Origin").isEmpty() || !(site.isEmpty() || site.equals("none"));
  }

  /** The first protocol adapter that takes it, or else the last one. */
  ProtocolAdapter front() {
    return adapter;
  }

  void arrived(byte[] whole) {
    body = whole;
  }

  void endSpans(Status.Code code) {
    spans.rename(adapter.name(), method());
    spans.streamClosed(code.toStatus());
  }

  /** The method of the API that was asked last, for metrics. */
  String method() {
    int end = asked.lastIndexOf("Request");
    return end < 0 ? "none" : asked.substring(0, end);
  }
}
