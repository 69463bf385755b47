// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.it.simulation.EventLoop.Scope;
import io.quorumkeep.node.api.ApiException;
import io.quorumkeep.node.api.auth.AuthenticationException;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.TimeMessages;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.credential.Credential;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.ProlongCredentialRequest;
import io.quorumkeep.v1.RenewTokenRequest;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RevokeCredentialRequest;
import io.quorumkeep.v1.RevokeTokenRequest;
import io.quorumkeep.v1.RevokeTokensRequest;
import io.quorumkeep.v1.RotateCredentialRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client without a certificate. Repeatedly it gets a credential and a token, uses them, and has
 * one of them revoked. Each step goes to any node, the moment the one before is acknowledged.
 */
final class SimCredentialClient {
  /** What the records of this client have as their source. */
  static final String SOURCE = "holder";

  private static final CallerIdentity ADMIN = new CallerIdentity(Simulation.ADMIN, null);
  private static final Duration TIMEOUT = Duration.ofMillis(400);
  private static final Duration PROLONGATION = Duration.ofDays(200);
  private static final int MAX_ATTEMPTS = 10;
  private static final int MAX_ROUNDS = 8;

  /** There is no such key. Any other refusal than LOGIN_ENDED shows that the login held. */
  private static final Message USE =
      RetrieveKeyRequest.newBuilder().setName("namespaces/holder/keys/none").build();

  private static final List<ErrorCatalog> ENDED =
      List.of(ErrorCatalog.LOGIN_ENDED, ErrorCatalog.INVALID_IDENTITY);

  private final SimEnvironment world;
  private final List<SimNode> nodes;
  private final SeededRandom random;
  private final Scope life = new Scope();
  private int rounds;
  private int lastRound = MAX_ROUNDS;
  private boolean finished;

  /** How a caller authenticates. */
  private interface Proof {
    CompletableFuture<CallerIdentity> at(Authenticator node);
  }

  /**
   * How a request was decided.
   *
   * @param refusal null if it was allowed
   * @param secret that the response shows, or empty
   */
  private record Decided(@Nullable ErrorCatalog refusal, String secret) {
    boolean saysEnded() {
      return refusal != null && ENDED.contains(refusal);
    }
  }

  SimCredentialClient(SimEnvironment world, List<SimNode> nodes, SeededRandom random) {
    this.world = world;
    this.nodes = nodes;
    this.random = random;
  }

  /** Begins one further round, and none after it. */
  void beginOneRound() {
    lastRound = rounds + 1;
    goOn();
  }

  boolean isFinished() {
    return finished;
  }

  /** Begins the next round, after a while. */
  void goOn() {
    finished = rounds == lastRound;
    if (!finished) {
      rounds++;
      world.loop().after(random.between(0, TIMEOUT.toNanos()), life, this::create);
    }
  }

  private void create() {
    String id = "holder-" + rounds;
    Message request =
        CreateCredentialRequest.newBuilder()
            .setCredentialId(id)
            .setPrincipal(principalOf(id))
            .setRequestId(newRequestId())
            .build();
    change(
        asAdmin(),
        request,
        secret -> logIn(id, node -> node.ofSecret(id, secret.getBytes(US_ASCII), id)));
  }

  private void logIn(String id, Proof bySecret) {
    Instant since = logTime();
    change(
        bySecret,
        CreateTokenRequest.getDefaultInstance(),
        token -> {
          Proof byToken = node -> node.ofToken(token, id);
          ask(
              byToken,
              USE,
              MAX_ATTEMPTS,
              decided -> {
                if (decided.saysEnded() && logTime().isBefore(since.plusSeconds(3_600))) {
                  world.journal().violated("R1", "a new token of " + id + " is refused");
                }
                extendThenRevoke(id, bySecret, byToken);
              });
        });
  }

  /** Each round has its own, so that a late request of one revokes nothing of the next. */
  private static String principalOf(String id) {
    return "spiffe://holders.example.org/" + id;
  }

  private String newRequestId() {
    return new UUID(random.any(), random.any()).toString();
  }

  private void extendThenRevoke(String id, Proof bySecret, Proof byToken) {
    Instant since = logTime();
    switch (random.below(5)) {
      case 0 ->
          change(
              byToken,
              RenewTokenRequest.getDefaultInstance(),
              none -> revoke(id, bySecret, byToken));
      case 1 ->
          change(
              asAdmin(),
              ProlongCredentialRequest.newBuilder()
                  .setName(Login.CREDENTIALS + id)
                  .setLifetime(TimeMessages.of(PROLONGATION))
                  .setRequestId(newRequestId())
                  .build(),
              none -> {
                Credential prolonged = world.truth().state().credential(id);
                if (prolonged == null || prolonged.expiresAt().isBefore(since.plus(PROLONGATION))) {
                  world
                      .journal()
                      .violated("S1", id + " was prolonged at " + since + ", and ends sooner");
                }
                revoke(id, bySecret, byToken);
              });
      default -> revoke(id, bySecret, byToken);
    }
  }

  private void revoke(String id, Proof bySecret, Proof byToken) {
    String name = Login.CREDENTIALS + id;
    switch (random.below(7)) {
      case 0, 1 ->
          change(byToken, RevokeTokenRequest.getDefaultInstance(), none -> useRevoked(id, byToken));
      case 2 ->
          change(
              asAdmin(),
              RevokeTokensRequest.newBuilder()
                  .setPrincipal(principalOf(id))
                  .setRequestId(newRequestId())
                  .build(),
              none -> useRevoked(id, byToken));
      case 3 ->
          change(
              asAdmin(),
              RotateCredentialRequest.newBuilder()
                  .setName(name)
                  .setOverlap(TimeMessages.of(Duration.ZERO))
                  .setRequestId(newRequestId())
                  .build(),
              next -> useRevoked(id, bySecret));
      default ->
          change(
              asAdmin(),
              RevokeCredentialRequest.newBuilder()
                  .setName(name)
                  .setRequestId(newRequestId())
                  .build(),
              none -> useRevoked(id, random.pick(List.of(bySecret, byToken))));
    }
  }

  private void useRevoked(String id, Proof proof) {
    ask(
        proof,
        random.chance(850) ? USE : RenewTokenRequest.getDefaultInstance(),
        MAX_ATTEMPTS,
        decided -> {
          if (!decided.saysEnded()) {
            world.journal().violated("S2", "a login of " + id + " holds after its revocation");
          }
          goOn();
        });
  }

  /** Goes on with the secret in the response, or with the next round if the change is refused. */
  private void change(Proof proof, Message request, Consumer<String> next) {
    ask(
        proof,
        request,
        MAX_ATTEMPTS,
        decided -> {
          if (decided.saysEnded() && request instanceof CreateTokenRequest && !hasExpired()) {
            world.journal().violated("R1", "the new secret of holder-" + rounds + " is refused");
          }
          if (decided.refusal() == null) {
            next.accept(decided.secret());
          } else {
            goOn();
          }
        });
  }

  /** The date leaps ahead now and then. */
  private boolean hasExpired() {
    return world.truth().state().credentials("", lastRound).stream()
        .anyMatch(
            each -> each.id().endsWith("-" + rounds) && !logTime().isBefore(each.expiresAt()));
  }

  /** Asks until a node decides, or gives the round up. */
  private void ask(Proof proof, Message request, int attempts, Consumer<Decided> next) {
    if (attempts == 0) {
      goOn();
      return;
    }
    SimNode node =
        request.equals(USE) && attempts == MAX_ATTEMPTS ? mostLagging() : random.pick(nodes);
    String what = request.getDescriptorForType().getName();
    world.journal().note(() -> SOURCE + ": " + what + " to " + node);
    CompletableFuture<Decided> decided = new CompletableFuture<>();
    if (node.isUp()) {
      SimApiEndpoint edge = node.edge();
      var unused =
          proof
              .at(edge.authentication())
              .thenCompose(
                  who -> edge.ask(who, SOURCE, TIMEOUT, request, SimCredentialClient::secretOf))
              .whenComplete((secret, failure) -> take(decided, secret, failure));
    }
    var unused = decided.thenAccept(how -> world.loop().after(0, life, () -> next.accept(how)));
    world
        .loop()
        .after(
            TIMEOUT.toNanos(),
            life,
            () -> {
              if (!decided.isDone() && decided.cancel(false)) {
                ask(proof, request, attempts - 1, next);
              }
            });
  }

  /** The node that is least likely to know of the last change. */
  private SimNode mostLagging() {
    return nodes.stream()
        .filter(SimNode::isUp)
        .min(Comparator.comparingLong(node -> node.facts().appliedIndex()))
        .orElseGet(() -> random.pick(nodes));
  }

  private void take(
      CompletableFuture<Decided> decided, String secret, @Nullable Throwable failure) {
    Throwable cause = failure == null ? null : CompletionExceptions.unwrap(failure);
    if (cause == null) {
      decided.complete(new Decided(null, secret));
    } else if (cause instanceof AuthenticationException) {
      decided.complete(new Decided(ErrorCatalog.INVALID_IDENTITY, ""));
    } else if (cause instanceof ApiException refused && refused.error() != ErrorCatalog.INTERNAL) {
      ErrorCatalog error = refused.error();
      if (Stream.of(RequestFailure.values()).noneMatch(each -> ErrorCatalog.of(each) == error)) {
        decided.complete(new Decided(error, ""));
      }
    } else if (!(cause instanceof RequestFailedException)) {
      world.journal().violated("R5", "production code failed with " + cause);
    }
  }

  private static String secretOf(Message answer) {
    FieldDescriptor field = answer.getDescriptorForType().findFieldByName("secret");
    return field == null ? "" : ((ByteString) answer.getField(field)).toStringUtf8();
  }

  private static Proof asAdmin() {
    return node -> CompletableFuture.completedFuture(ADMIN);
  }

  private Instant logTime() {
    return world.truth().state().cluster().logTime();
  }
}
