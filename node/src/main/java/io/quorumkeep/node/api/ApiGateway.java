// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.Message;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.common.Feature;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.FeatureGate;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.api.operations.PrincipalLengthCheck;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.api.operations.SecretFields;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.domain.Account;
import io.quorumkeep.node.domain.CertificateKeys;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.credential.DualControlEligibility;
import io.quorumkeep.node.domain.policy.Network;
import io.quorumkeep.node.keys.material.KeyRetriever;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.BatchRetrieveKeysRequest;
import io.quorumkeep.v1.CheckLeasesRequest;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.RetrieveKeyRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The single entry point for all requests of the public API.
 *
 * <p>Grants and auditing must work alike in every protocol. So a protocol adapter only
 * authenticates its caller and translates the request, and then passes both to this class.
 *
 * <p>The gateway routes retrievals to {@link RetrievalMessages}, cryptographic operations to {@link
 * CryptoDispatcher}, checks of cached data keys to {@link LeaseChecker}, and everything else to
 * {@link OperationDispatcher}.
 */
public final class ApiGateway {
  private final RequestIdReader ids;
  private final OperationDispatcher api;
  private final CryptoDispatcher cryptoDispatcher;
  private final BatchComputeHandler items;
  private final KeyRetriever retrieval;
  private final RetrievalMessages retrievals;
  private final LeaseChecker leases;
  private final PayloadLimits limits;
  private final BooleanSupplier fenced;

  /** Once {@code fenced} is true, no outcome leaves, not even that of a request in flight. */
  public ApiGateway(
      OperationDispatcher api,
      CryptoDispatcher cryptoDispatcher,
      KeyRetriever retrieval,
      LeaseChecker leases,
      EntropySource entropy,
      PayloadLimits limits,
      BooleanSupplier fenced) {
    this.fenced = fenced;
    this.limits = limits;
    this.ids = new RequestIdReader(entropy);
    this.api = api;
    this.leases = leases;
    this.retrieval = retrieval;
    this.cryptoDispatcher = cryptoDispatcher;
    this.items = new BatchComputeHandler(cryptoDispatcher, ids);
    this.retrievals = new RetrievalMessages(retrieval, ids, api::featureLevel);
  }

  /**
   * Answers a unary request of {@code quorumkeep.v1}. This never blocks and never throws: the
   * future fails with {@link ApiException}.
   *
   * @param timeout how long the caller waits
   * @param request its secret fields are overwritten when it is answered
   * @param reader gets the response on a thread that others wait for. The secrets in it are on
   *     loan: they are overwritten when it returns, so it must not keep the message
   */
  public <A extends Message, T> CompletableFuture<T> answer(
      Origin origin, Duration timeout, Message request, Function<A, T> reader) {
    return answer(origin, timeout, request, null, reader);
  }

  /**
   * As {@link #answer(Origin, Duration, Message, Function)}.
   *
   * @param defaultId under which the audit trail has a request that brings no id; null for a new
   *     one
   */
  public <A extends Message, T> CompletableFuture<T> answer(
      Origin origin,
      Duration timeout,
      Message request,
      @Nullable RequestId defaultId,
      Function<A, T> reader) {
    if (fenced.getAsBoolean()) {
      SecretFields.wipeAll(request);
      return CompletableFuture.failedFuture(
          new ApiException(ErrorStatusMapper.of(RequestFailure.SHUTTING_DOWN, null)));
    }
    Response<A, T> reply = new Response<>(reader, timeout);
    try {
      limits.check(request, request instanceof ComputeRequest || cryptoDispatcher.takes(request));
      Origin admitted = admit(origin, request);
      if (request instanceof RetrieveKeyRequest one) {
        KeyRetriever.Item item = retrievals.item(one, defaultId);
        reply.id = item.requestId();
        retrievals.one(admitted, item, timeout, reply::lend, reply::fail);
      } else if (request instanceof BatchRetrieveKeysRequest many) {
        retrievals.many(admitted, many, timeout, reply::lend);
      } else if (request instanceof BatchCreateKeysRequest many) {
        var unused =
            new BatchCreateHandler(api)
                .answer(
                    admitted,
                    many,
                    item -> answer(origin, timeout, item, (CreateKeyResponse created) -> created))
                .whenComplete(reply::end);
      } else {
        reply.id = ids.of(RequestIdReader.textOf(request), defaultId);
        var unused =
            send(new OperationDispatcher.Caller(admitted, reply.id, timeout), request)
                .whenComplete(reply::end);
      }
    } catch (RuntimeException e) {
      reply.fail(e);
      SecretFields.wipeAll(request);
    }
    return reply.done;
  }

  /**
   * Records that a protocol adapter refuses a call by a rule of its protocol. The adapter responds
   * when the future is done, which never fails.
   */
  public CompletableFuture<Void> recordRefusal(
      Origin origin, Duration timeout, RequestId id, CommandBody.Refusal refusal) {
    return cryptoDispatcher
        .refusals()
        .record(new RequestSubmitter.Request(origin.withoutCertificate(), id, 0, timeout), refusal);
  }

  /** Whether more requests of a caller would only wait. A stream should then leave them unread. */
  public boolean hasBacklog(Origin origin) {
    return retrieval.hasBacklog(origin);
  }

  /** An id that no other request has. */
  public RequestId newRequestId() {
    return ids.next();
  }

  /**
   * Whether the log remembers the result of a request under its id, which no other may then have.
   */
  public static boolean isRemembered(Message request) {
    return OperationRegistry.all().isRemembered(request);
  }

  /** The feature level that is in force on this node. */
  public int featureLevel() {
    return api.featureLevel();
  }

  private CompletableFuture<? extends Message> send(
      OperationDispatcher.Caller caller, Message request) {
    if (request instanceof ComputeRequest many) {
      return compute(caller, many);
    }
    if (request instanceof CheckLeasesRequest check) {
      return leases.answer(caller.origin(), check, api.featureLevel());
    }
    if (request instanceof GetNodeStatusRequest) {
      Network source = Network.ofSource(caller.origin().source());
      return api.answer(caller, request)
          .thenApply(status ->
              ((GetNodeStatusResponse) status)
                  .toBuilder().setCallerAddress(source == null ? "" : source.text()).build());
    }
    if (!cryptoDispatcher.takes(request)) {
      return api.answer(caller, request);
    }
    List<CryptoDispatcher.IdentifiedRequest> one =
        List.of(new CryptoDispatcher.IdentifiedRequest(request, caller.id()));
    return cryptoDispatcher
        .answer(caller.origin(), one, caller.timeout())
        .thenCompose(answers -> answers.get(0));
  }

  /** Items fail one by one, and a node without state would refuse each for its feature level. */
  private CompletableFuture<? extends Message> compute(
      OperationDispatcher.Caller caller, ComputeRequest request) {
    if (api.featureLevel() > Feature.FIRST_LEVEL) {
      return items.answer(caller, request);
    }
    return api.confirmLevel(Feature.FIRST_LEVEL, caller.timeout())
        .thenCompose(confirmed -> items.answer(caller, request))
        .whenComplete((response, failure) -> SecretFields.wipeAll(request));
  }

  /** The origin as every member can read it in the log. */
  private Origin admit(Origin origin, Message request) {
    int level = api.featureLevel();
    PrincipalLengthCheck.check("your certificate", origin.principal(), level);
    if (api.certificates().hasExpired(origin)) {
      throw RequestRejectedException.of(
          ErrorCatalog.LOGIN_ENDED, "your certificate has expired; connect with a new one");
    }
    if (Feature.PROTOCOL_ADAPTERS.isEnabledAt(level)) {
      Origin shown = withLoggedCertificate(origin, request, level);
      if (!Feature.ACCOUNTS.isEnabledAt(level)) {
        shown = withoutAccount(shown, level);
      }
      return Feature.LOGIN_SIGNERS.isEnabledAt(level) ? shown : withoutSigner(shown, request);
    }
    if (!origin.front().isEmpty()) {
      throw RequestRejectedException.of(
          ErrorCatalog.FEATURE_NOT_ENABLED,
          "requests over HTTP need feature level "
              + Feature.PROTOCOL_ADAPTERS.level()
              + ", but the cluster is at "
              + level
              + ": upgrade all nodes, then finalize the upgrade");
    }
    return new Origin(origin.principal(), origin.source());
  }

  /** The log needs the end of a certificate only to bound a token. */
  private static Origin withLoggedCertificate(Origin origin, Message request, int level) {
    Login login = origin.login();
    if (login == null || !login.isCertificate()) {
      return origin;
    }
    CertificateKeys keys = Feature.RECORDED_TRUST.isEnabledAt(level) ? login.certificate() : null;
    if (request instanceof CreateTokenRequest) {
      return origin.with(login.withCertificate(keys));
    }
    return keys == null ? origin.withoutCertificate() : origin.with(Login.ofValidCertificate(keys));
  }

  /** Whether a connection should end, so that its caller can come back with another certificate. */
  public boolean shouldReconnect(Origin caller) {
    return api.certificates().shouldReconnect(caller);
  }

  /**
   * Groups are never dropped: a token without them would later escape the denies that name them.
   */
  private static Origin withoutAccount(Origin origin, int level) {
    if (!origin.account().groups().isEmpty()) {
      throw FeatureGate.refused("the issuer's groupsClaim", Feature.ACCOUNTS, level);
    }
    Login login = origin.login();
    return login == null ? origin : origin.with(login.with(Account.NONE));
  }

  /** The log cannot hold the mark of people yet, so this node evaluates it. */
  private static Origin withoutSigner(Origin origin, Message request) {
    Login login = origin.login();
    if (login == null) {
      return origin;
    }
    if (DualControlEligibility.bars(login, OperationRegistry.all().permissionOf(request))) {
      throw RequestRejectedException.of(DualControlEligibility.NO_PERSON);
    }
    return origin.with(login.signedBy("", "", /* ofPeople= */ false));
  }

  /** The way back to the protocol adapter. */
  private final class Response<A extends Message, T> {
    private final CompletableFuture<T> done = new CompletableFuture<>();
    private final Function<A, T> reader;
    private final Duration timeout;
    private final int levelOnArrival = api.featureLevel();

    /** Set before the request is sent on. */
    private @Nullable RequestId id;

    Response(Function<A, T> reader, Duration timeout) {
      this.timeout = timeout;
      this.reader = reader;
    }

    /** Whoever lends the secrets of this answer overwrites them. */
    void lend(Message answer) {
      read(answer, () -> {});
    }

    void end(Message answer, @Nullable Throwable failure) {
      if (failure == null) {
        read(answer, () -> SecretFields.wipeAll(answer));
      } else {
        fail(failure);
      }
    }

    @SuppressWarnings("unchecked") // the front knows which answer its request has
    private void read(Message answer, Runnable wipe) {
      T result;
      try {
        if (fenced.getAsBoolean()) {
          throw withheld();
        }
        result = reader.apply((A) answer);
      } catch (HttpRefusal | ApiException refusal) {
        done.completeExceptionally(refusal);
        return;
      } catch (RuntimeException e) {
        fail(e);
        return;
      } finally {
        wipe.run();
      }
      done.complete(result);
    }

    /** Callers do not retry FEATURE_NOT_ENABLED, so it must not come from a stale level. */
    void fail(Throwable failure) {
      if (CompletionExceptions.unwrap(failure) instanceof RequestRejectedException rejected
          && rejected.error() == ErrorCatalog.FEATURE_NOT_ENABLED
          && levelOnArrival < OperationRegistry.all().highestLevel()) {
        var unused =
            api.confirmLevel(levelOnArrival, timeout)
                .whenComplete((confirmed, stale) -> report(stale == null ? failure : stale));
      } else {
        report(failure);
      }
    }

    private void report(Throwable failure) {
      done.completeExceptionally(
          fenced.getAsBoolean() ? withheld() : new ApiException(ErrorStatusMapper.of(failure, id)));
    }

    /** A fenced replica's rejections are as suspect as its results. */
    private ApiException withheld() {
      return new ApiException(ErrorStatusMapper.of(RequestFailure.OUTCOME_UNKNOWN, id));
    }
  }
}
