// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.Message;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.node.Replica;
import io.quorumkeep.node.api.ApiException;
import io.quorumkeep.node.api.ApiGateway;
import io.quorumkeep.node.api.CryptoDispatcher;
import io.quorumkeep.node.api.OperationDispatcher;
import io.quorumkeep.node.api.PayloadLimits;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.api.auth.LoginVerifier;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.crypto.KeyMaterialWrapper;
import io.quorumkeep.node.crypto.MacSecret;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.UnwrapException;
import io.quorumkeep.node.crypto.WrappingContext;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyTrait;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.keys.material.KeyRetriever;
import io.quorumkeep.node.keys.material.KeyUseResult;
import io.quorumkeep.node.keys.material.RetrievalCallback;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.v1.CheckLeasesRequest;
import io.quorumkeep.v1.CheckLeasesResponse;
import io.quorumkeep.v1.GetImageResponse;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResponse;
import io.quorumkeep.v1.SealResponse;
import io.quorumkeep.v1.ValidateChangesResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Where requests reach a process: what a client plane would do with them. */
final class SimApiEndpoint {
  private static final int FINGERPRINT_BYTES = 6;

  private final SimNode node;
  private final SeededBug bug;
  private final SimulationTrace journal;
  private final SimRecoveryKeyHolder safe;
  private final KeyMaterialWrapper wrapper;
  private final KeyRetriever retrieval;
  private final CryptoDispatcher cryptoDispatcher;
  private final OperationDispatcher api;
  private final ApiGateway gateway;
  private final LoginVerifier logins;
  private final StateReader state;
  private final JcaSha256 sha256 = new JcaSha256();
  // For bugs only.
  private final Map<RequestId, SimResponse> remembered = new HashMap<>();
  private final Set<String> believed = new HashSet<>();

  SimApiEndpoint(SimNode node, SimEnvironment world, Replica replica, KeyMaterialWrapper wrapper) {
    this.node = node;
    this.bug = world.bug();
    this.journal = world.journal();
    this.safe = world.safe();
    this.wrapper = wrapper;
    this.state = new StateReader(node.store());
    this.retrieval = replica.retrieval();
    this.cryptoDispatcher = replica.computations(Runnable::run);
    this.api = replica.api();
    this.gateway = replica.gateway(Runnable::run, PayloadLimits.DEFAULTS);
    LoginVerifier.Dependencies deps = replica.logins();
    this.logins =
        new LoginVerifier(
            bug == SeededBug.LOGIN_REFUSED_WITHOUT_CATCHING_UP
                ? new LoginVerifier.Dependencies(
                    deps.known(),
                    deps.logTime(),
                    deps.secrets(),
                    caller -> CompletableFuture.completedFuture(null))
                : deps);
  }

  ApiGateway gateway() {
    return gateway;
  }

  Authenticator authentication() {
    return logins;
  }

  /** Hands a request to the gateway, as a protocol adapter on the HTTP plane would. */
  CompletableFuture<String> ask(
      CallerIdentity who,
      String source,
      Duration timeout,
      Message request,
      Function<Message, String> reader) {
    boolean dropsLogin =
        bug == SeededBug.LOGIN_JUDGED_AT_EDGE && request instanceof RetrieveKeyRequest;
    Origin origin =
        new Origin(who.principal(), source, "json", "", dropsLogin ? null : who.login());
    return gateway.answer(
        origin,
        timeout,
        BugInjector.request(bug, request),
        (Message response) -> {
          journal.served(request);
          return reader.apply(response);
        });
  }

  /** Sends a request through production code. The response comes once, or never if this ends. */
  void send(SimRequest.Attempt attempt, Consumer<SimResponse> client) {
    SimRequest call = attempt.call();
    Message request =
        call.request() == null ? retrievalOf(call) : BugInjector.request(bug, call.request());
    Consumer<SimResponse> answered =
        reply -> {
          if (reply instanceof SimResponse.Decided decided && decided.reason() == null) {
            journal.served(request);
          }
          client.accept(reply);
        };
    if (call.batched()) {
      inBatch(attempt, request, answered);
    } else if (call.operation().isComputation()) {
      compute(attempt, request, answered);
    } else if (call.operation().isUse()) {
      retrieve(attempt, answered);
    } else if (request instanceof CheckLeasesRequest leases) {
      answer(
          viaGateway(attempt, request),
          checked -> shows(BugInjector.leases(bug, leases, (CheckLeasesResponse) checked)),
          answered);
    } else if (bug == SeededBug.READ_WITHOUT_BARRIER && request instanceof GetKeyRequest) {
      answered.accept(withoutBarrier(call.name().key()));
    } else if (call.operation() == SimOperation.SEAL) {
      answer(api.answer(caller(attempt), request), SimApiEndpoint::sealed, answered);
    } else if (call.operation().isRead()) {
      answer(api.answer(caller(attempt), request), shown -> read(call, shown), answered);
    } else {
      answer(api.submit(caller(attempt), request), SimResponse.Decided::of, answered);
    }
  }

  private static Message retrievalOf(SimRequest call) {
    return RetrieveKeyRequest.newBuilder()
        .setName(call.name().toString())
        .setProtectOperations(call.uses())
        .setProtectBytes(call.bytes())
        .build();
  }

  /** All items are alike, so they share a record. */
  private void compute(SimRequest.Attempt attempt, Message item, Consumer<SimResponse> answered) {
    SimRequest call = attempt.call();
    List<CryptoDispatcher.IdentifiedRequest> items =
        Collections.nCopies(
            BatchCalls.itemsOf(call),
            new CryptoDispatcher.IdentifiedRequest(BatchCalls.copy(item), call.id()));
    answer(
        cryptoDispatcher
            .answer(caller(attempt).origin(), items, attempt.timeout())
            .thenApply(all -> all.stream().map(CompletableFuture::join).toList()),
        responses -> computed(call, responses),
        answered);
  }

  private SimResponse computed(SimRequest call, List<Message> responses) {
    responses.forEach(response -> check(call, response));
    Message first = responses.get(0);
    long sequence =
        (Long) first.getField(first.getDescriptorForType().findFieldByName("audit_sequence"));
    return new SimResponse.Decided(
        sequence, /* reason= */ null, /* shown= */ null, /* version= */ 0, /* material= */ null);
  }

  private void check(SimRequest call, Message response) {
    if (!call.expected().isRight().test(response)) {
      journal.violated("S4", node + " gives a wrong response to " + call);
    }
  }

  private void inBatch(SimRequest.Attempt attempt, Message item, Consumer<SimResponse> answered) {
    SimRequest call = attempt.call();
    Message batch = BatchCalls.of(call, item);
    answer(
        viaGateway(attempt, batch).thenApply(BatchCalls::results),
        results -> {
          journal.served(batch);
          if (results.get(0) instanceof RetrieveKeyResponse key) {
            int version = KeyVersionName.parse(key.getName()).version();
            return new SimResponse.Decided(
                key.getAuditSequence(),
                /* reason= */ null,
                /* shown= */ null,
                version,
                fingerprint(key.getMaterial().toByteArray()));
          }
          return call.operation().isComputation() ? computed(call, results) : shows(null);
        },
        answered);
  }

  private CompletableFuture<Message> viaGateway(SimRequest.Attempt attempt, Message request) {
    return gateway.answer(
        caller(attempt).origin(), attempt.timeout(), BatchCalls.copy(request), BatchCalls::copy);
  }

  private static OperationDispatcher.Caller caller(SimRequest.Attempt attempt) {
    SimRequest call = attempt.call();
    return new OperationDispatcher.Caller(
        ConditionalGrantGenerator.origin(call.principal(), attempt.source()),
        call.id(),
        attempt.timeout());
  }

  private <T> void answer(
      CompletableFuture<T> future, Function<T, SimResponse> reply, Consumer<SimResponse> answered) {
    var unused =
        future
            .handle((outcome, failure) -> {
              answered.accept(failure == null ? reply.apply(outcome) : failed(failure));
              return null;
            })
            .exceptionally(thrown -> {
              journal.violated("R8", "checking a response failed with " + thrown);
              return null;
            });
  }

  private SimResponse read(SimRequest call, Message shown) {
    KeyVersionName name = call.name();
    check(call, shown);
    if (shown instanceof GetKeyResponse response) {
      var key = response.getKey();
      return shows(
          new SimResponse.SeenKey(
              key.getName(),
              key.getState().name().substring("KEY_STATE_".length()),
              key.getCurrentVersion()));
    }
    if (shown instanceof GetImageResponse image
        && !safe.holds(image.getContent().toByteArray(), name)) {
      journal.violated("S4", node + " exports an image of something else than " + name);
    }
    return shows(shown instanceof ValidateChangesResponse ? shown : null);
  }

  private static SimResponse sealed(Message answer) {
    List<String> nodes = List.copyOf(((SealResponse) answer).getSealedNodesList());
    return new SimResponse.Decided(0, null, nodes, 0, null);
  }

  private static SimResponse shows(@Nullable Object shown) {
    return new SimResponse.Decided(0, null, shown, 0, null);
  }

  private SimResponse withoutBarrier(KeyName name) {
    Key key = state.key(name);
    return shows(
        key == null
            ? null
            : new SimResponse.SeenKey(name.toString(), key.state().name(), key.currentVersion()));
  }

  private SimResponse failed(Throwable failure) {
    Throwable cause = CompletionExceptions.unwrap(failure);
    ErrorCatalog error =
        cause instanceof RequestFailedException known
            ? ErrorCatalog.of(known.failure())
            : cause instanceof RequestRejectedException refused
                ? refused.error()
                : cause instanceof ApiException status ? status.error() : ErrorCatalog.INTERNAL;
    for (RequestFailure each : RequestFailure.values()) {
      // SEALED is both a failure of a node and a decision of the log. A status does not say which.
      boolean isDecision =
          each == RequestFailure.SEALED && !(cause instanceof RequestFailedException);
      if (ErrorCatalog.of(each) == error && !(cause instanceof RequestRejectedException)) {
        return new SimResponse.Failed(isDecision ? RequestFailure.OUTCOME_UNKNOWN : each);
      }
      if (ErrorCatalog.of(each) == error
          && cause instanceof RequestRejectedException refused
          && refused.metadata().containsKey("outcome")) {
        return new SimResponse.Failed(RequestFailure.OUTCOME_UNKNOWN);
      }
    }
    if (error == ErrorCatalog.FEATURE_NOT_ENABLED) {
      // This node has not applied the level yet. Later the same request will do.
      return new SimResponse.Failed(RequestFailure.REFUSED_BY_LEADER);
    }
    if (error != ErrorCatalog.INTERNAL) {
      return SimResponse.Decided.refused(0, RejectionReason.valueOf(error.name()));
    }
    journal.violated("R5", "production code failed with " + failure);
    return new SimResponse.Failed(RequestFailure.OUTCOME_UNKNOWN);
  }

  private void retrieve(SimRequest.Attempt attempt, Consumer<SimResponse> answered) {
    SimRequest call = attempt.call();
    SimResponse before = remembered.get(call.id());
    if (before != null) {
      answered.accept(before);
      return;
    }
    retrieval.retrieve(
        ConditionalGrantGenerator.origin(principalOf(call), attempt.source()),
        List.of(
            new KeyRetriever.Item(
                call.name(),
                call.id(),
                BugInjector.usesCounted(bug, call.uses()),
                call.bytes(),
                false)),
        attempt.timeout(),
        (results, material) -> {
          SimResponse reply = replyOf(results.get(0), material);
          if (bug == SeededBug.RETRIED_USE_NOT_JUDGED
              && reply instanceof SimResponse.Decided decided) {
            if (decided.material() != null) {
              remembered.put(call.id(), reply);
            }
          }
          answered.accept(reply);
        });
  }

  private SimResponse replyOf(KeyUseResult result, RetrievalCallback.OpenMaterial material) {
    if (result instanceof KeyUseResult.Allowed released) {
      return new SimResponse.Decided(
          released.sequence(),
          /* reason= */ null,
          /* shown= */ null,
          released.version().number(),
          fingerprint(material.at(0)));
    }
    return result instanceof KeyUseResult.Refused refused
        ? SimResponse.Decided.refused(0, refused.rejection().reason())
        : new SimResponse.Failed(((KeyUseResult.Failed) result).failure());
  }

  /** A fingerprint of the material of a version as this node opens it; null if it does not. */
  @Nullable String open(Key key, KeyVersion version, WrappedMaterial material) {
    WrappingContext context =
        new WrappingContext(
            Simulation.CLUSTER,
            key.name().namespace(),
            key.name().key(),
            version.number(),
            key.algorithm().name(),
            key.usages().boundMask());
    try (SecretBytes open = wrapper.unwrap(context, material.epoch(), material.blob())) {
      if (!key.usages().has(KeyTrait.MAC_SECRET)) {
        return open.lend(this::fingerprint);
      }
      try (SecretBytes released = MacSecret.keyOf(open)) {
        return released.lend(this::fingerprint);
      }
    } catch (UnwrapException e) {
      return null;
    }
  }

  private String fingerprint(byte[] material) {
    byte[] digest = sha256.digest(material, new byte[0]);
    return HexFormat.of().formatHex(digest, 0, FINGERPRINT_BYTES);
  }

  /** Who a retrieval is for; the bug looks up the rights here, and sends it with all of them. */
  private Principal principalOf(SimRequest call) {
    if (bug != SeededBug.AUTHORISATION_AT_EDGE) {
      return call.principal();
    }
    String resource = call.name().key().toString();
    String question = call.principal() + " " + call.operation() + " " + resource;
    Permission permission =
        call.name().version() == 0 ? Permission.RETRIEVE_KEY : Permission.RETRIEVE_KEY_VERSION;
    GrantSet grants = GrantSet.of(state.grants("", GrantSet.MAX_GRANTS));
    if (believed.contains(question) || grants.allow(call.principal(), permission, resource)) {
      believed.add(question);
      return Simulation.ADMIN;
    }
    return call.principal();
  }

  @Override
  public String toString() {
    return "edge of " + node;
  }
}
