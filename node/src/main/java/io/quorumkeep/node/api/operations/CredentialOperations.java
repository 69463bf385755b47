// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import static io.quorumkeep.node.domain.credential.CredentialCommand.USUAL_LIFETIME;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.credential.Credential;
import io.quorumkeep.node.domain.credential.CredentialCommand;
import io.quorumkeep.node.domain.credential.CredentialSecret;
import io.quorumkeep.node.keys.material.CredentialSecretDeriver;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.CreateCredentialResponse;
import io.quorumkeep.v1.ListCredentialsRequest;
import io.quorumkeep.v1.ListCredentialsResponse;
import io.quorumkeep.v1.ProlongCredentialRequest;
import io.quorumkeep.v1.ProlongCredentialResponse;
import io.quorumkeep.v1.RevokeCredentialRequest;
import io.quorumkeep.v1.RevokeCredentialResponse;
import io.quorumkeep.v1.RotateCredentialRequest;
import io.quorumkeep.v1.RotateCredentialResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The operations of {@code CredentialService} that are about credentials. */
public final class CredentialOperations {
  private static final Duration USUAL_OVERLAP = Duration.ofDays(1);
  private static final Duration SHORTEST = Duration.ofSeconds(1);
  private static final Duration LONGEST = Duration.ofDays(3_650);

  private CredentialOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(CredentialSecretDeriver secrets, StateQueries queries) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.add(
        CreateCredentialRequest.getDefaultInstance(),
        CreateCredentialResponse.getDefaultInstance(),
        new Issue<>(
            CredentialOperations::create,
            (credential, secret) ->
                CreateCredentialResponse.newBuilder()
                    .setCredential(credential)
                    .setSecret(secret)
                    .build()));
    to.add(
        RotateCredentialRequest.getDefaultInstance(),
        RotateCredentialResponse.getDefaultInstance(),
        new Issue<>(
            CredentialOperations::rotate,
            (credential, secret) ->
                RotateCredentialResponse.newBuilder()
                    .setCredential(credential)
                    .setSecret(secret)
                    .build()));
    to.change(
        ProlongCredentialRequest.getDefaultInstance(),
        ProlongCredentialResponse.getDefaultInstance(),
        request ->
            new ParsedRequest.ChangeCredential(
                new CredentialCommand.Prolong(
                    id(request.getName(), request.getReason()),
                    request.hasLifetime() ? lifetime(request.getLifetime()) : USUAL_LIFETIME)));
    to.change(
        RevokeCredentialRequest.getDefaultInstance(),
        RevokeCredentialResponse.getDefaultInstance(),
        request ->
            new ParsedRequest.ChangeCredential(
                new CredentialCommand.Revoke(
                    id(request.getName(), request.getReason()), request.getPreviousOnly())));
    to.question(
        ListCredentialsRequest.getDefaultInstance(),
        ListCredentialsResponse.getDefaultInstance(),
        CredentialOperations::list);
    return to;
  }

  private static CredentialCommand create(
      CreateCredentialRequest request, CredentialCommand.Seed seed) {
    var unused = RequestFieldParser.reason(request.getReason());
    return new CredentialCommand.Create(
        RequestFieldParser.resourceId("credential_id", request.getCredentialId(), "a credential"),
        RequestFieldParser.principal("principal", request.getPrincipal()),
        request.hasLifetime() ? lifetime(request.getLifetime()) : USUAL_LIFETIME,
        seed);
  }

  private static CredentialCommand rotate(
      RotateCredentialRequest request, CredentialCommand.Seed seed) {
    return new CredentialCommand.Rotate(
        id(request.getName(), request.getReason()),
        request.hasOverlap() ? span("overlap", request.getOverlap(), Duration.ZERO) : USUAL_OVERLAP,
        seed);
  }

  private static OperationGroup.Reply<ListCredentialsResponse, Dependencies> list(
      ListCredentialsRequest request) {
    PageRequest asked = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    String after = asked.afterId();
    return (visibility, deps) -> {
      Page<Credential, io.quorumkeep.v1.Credential> page =
          asked.of(
              deps.queries().credentials(after, asked.size() + 1), CredentialOperations::message);
      return ListCredentialsResponse.newBuilder()
          .addAllCredentials(page.messages())
          .setNextPageToken(page.next(Credential::id))
          .build();
    };
  }

  /** The id in the name of a credential. The reason is only checked. */
  private static String id(String name, String reason) {
    var unused = RequestFieldParser.reason(reason);
    if (!name.startsWith(Login.CREDENTIALS)) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_NAME,
          "name",
          "a credential name must have the form credentials/{credential}");
    }
    return RequestFieldParser.resourceId(
        "name", name.substring(Login.CREDENTIALS.length()), "a credential");
  }

  private static Duration lifetime(com.google.protobuf.Duration asked) {
    return span("lifetime", asked, SHORTEST);
  }

  private static Duration span(String field, com.google.protobuf.Duration asked, Duration least) {
    Duration span = RequestFieldParser.duration(field, asked);
    if (span.compareTo(least) < 0 || span.compareTo(LONGEST) > 0) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          field,
          field + " must be from " + least.toSeconds() + " s to " + LONGEST.toDays() + " days");
    }
    return span;
  }

  static io.quorumkeep.v1.Credential message(Credential credential) {
    io.quorumkeep.v1.Credential.Builder message =
        io.quorumkeep.v1.Credential.newBuilder()
            .setName(Login.CREDENTIALS + credential.id())
            .setPrincipal(credential.principal().uri())
            .setCreateTime(TimeMessages.of(credential.createdAt()))
            .setExpireTime(TimeMessages.of(credential.expiresAt()))
            .setIssuer(credential.current().issuer().uri())
            .setIssueTime(TimeMessages.of(credential.current().issuedAt()));
    CredentialSecret previous = credential.previous();
    if (previous != null) {
      message.setPreviousExpireTime(TimeMessages.of(previous.endsAt()));
    }
    return message.build();
  }

  /** Settles a new secret, and shows it when the log has allowed and recorded that. */
  private record Issue<Q extends Message, A extends Message>(
      BiFunction<Q, CredentialCommand.Seed, CredentialCommand> command,
      BiFunction<io.quorumkeep.v1.Credential, ByteString, A> response)
      implements Operation<Q, A, Dependencies> {
    @Override
    public Settled settle(Q request, Dependencies deps, @Nullable RejectionReason refused) {
      return deps.secrets().settle();
    }

    @Override
    public ParsedRequest.Change read(Q request, Settled settled) {
      Digest salt = RequestFieldParser.settled(settled.nonce());
      return new ParsedRequest.ChangeCredential(
          command.apply(request, new CredentialCommand.Seed(salt, settled.material())));
    }

    @Override
    public CompletableFuture<A> answer(Q request, CommandOutcome outcome, Dependencies deps) {
      Credential credential = (Credential) Objects.requireNonNull(outcome.resource());
      ByteString secret = deps.secrets().lend(credential.current(), ByteString::copyFrom);
      if (secret == null) {
        // This replica has lost the key's row. Another one shows the same secret on a retry.
        throw new RequestFailedException(RequestFailure.OUTCOME_UNKNOWN);
      }
      return CompletableFuture.completedFuture(response.apply(message(credential), secret));
    }
  }
}
