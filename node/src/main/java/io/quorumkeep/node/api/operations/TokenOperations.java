// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.crypto.LoginSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.node.domain.credential.RevokedTokens;
import io.quorumkeep.node.domain.credential.TokenCommand;
import io.quorumkeep.node.domain.credential.TokenFilter;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.CreateTokenResponse;
import io.quorumkeep.v1.GetTokenRequest;
import io.quorumkeep.v1.GetTokenResponse;
import io.quorumkeep.v1.ListTokensRequest;
import io.quorumkeep.v1.ListTokensResponse;
import io.quorumkeep.v1.RenewTokenRequest;
import io.quorumkeep.v1.RenewTokenResponse;
import io.quorumkeep.v1.RevokeTokenRequest;
import io.quorumkeep.v1.RevokeTokenResponse;
import io.quorumkeep.v1.RevokeTokensRequest;
import io.quorumkeep.v1.RevokeTokensResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The operations of {@code CredentialService} that are about tokens. A login has no request id: a
 * remembered answer could give the token of one credential to the holder of another.
 */
public final class TokenOperations {
  private static final Duration USUAL_LIFETIME = Duration.ofHours(1);
  private static final int MAX_DISPLAY_NAME_LENGTH = 128;
  private static final Pattern ID = Pattern.compile("([0-9a-f]{32})?");
  private static final Pattern ISSUER = Pattern.compile("(issuers/[a-z0-9][a-z0-9-]{0,62})?");

  private TokenOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(KeyMaterialService materials, StateQueries queries) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.add(
        CreateTokenRequest.getDefaultInstance(),
        CreateTokenResponse.getDefaultInstance(),
        new Create());
    to.change(
        GetTokenRequest.getDefaultInstance(),
        GetTokenResponse.getDefaultInstance(),
        request -> new ParsedRequest.ChangeToken(new TokenCommand.Get()));
    to.change(
        RenewTokenRequest.getDefaultInstance(),
        RenewTokenResponse.getDefaultInstance(),
        request ->
            new ParsedRequest.ChangeToken(
                new TokenCommand.Renew(
                    request.hasLifetime() ? lifetime("lifetime", request.getLifetime()) : null)));
    to.change(
        RevokeTokenRequest.getDefaultInstance(),
        RevokeTokenResponse.getDefaultInstance(),
        request ->
            new ParsedRequest.ChangeToken(new TokenCommand.Revoke(id(request.getTokenId()))));
    to.question(
        ListTokensRequest.getDefaultInstance(),
        ListTokensResponse.getDefaultInstance(),
        TokenOperations::list);
    to.add(
        RevokeTokensRequest.getDefaultInstance(),
        RevokeTokensResponse.getDefaultInstance(),
        new RevokeAll());
    return to;
  }

  private static OperationGroup.Reply<ListTokensResponse, Dependencies> list(
      ListTokensRequest request) {
    TokenFilter filter = filter(request.getIssuer(), request.getPrincipal());
    PageRequest asked = PageRequest.of(request, request.getPageSize(), request.getPageToken());
    String after = asked.afterId();
    return (visibility, deps) -> {
      Page<LoginToken, io.quorumkeep.v1.Token> page =
          asked.of(
              deps.queries().tokens(filter, after, asked.size() + 1), TokenOperations::message);
      return ListTokensResponse.newBuilder()
          .addAllTokens(page.messages())
          .setNextPageToken(page.next(LoginToken::id))
          .build();
    };
  }

  private static TokenFilter filter(String issuer, String principal) {
    if (!ISSUER.matcher(issuer).matches()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_NAME,
          "issuer",
          "expected issuers/{issuer}, with the issuer's configured name");
    }
    try {
      return TokenFilter.of(issuer, principal);
    } catch (IllegalArgumentException e) {
      throw RequestRejectedException.ofField(ErrorCatalog.INVALID_NAME, "principal", e);
    }
  }

  private static String id(String text) {
    if (!ID.matcher(text).matches()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_NAME,
          "token_id",
          "a token ID must be 32 hexadecimal digits, as shown in audit records");
    }
    return text;
  }

  private static Duration lifetime(String field, com.google.protobuf.Duration asked) {
    Duration lifetime = RequestFieldParser.duration(field, asked);
    if (lifetime.toSeconds() < 1) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, field, "a token's lifetime must be at least one second");
    }
    return lifetime;
  }

  static io.quorumkeep.v1.Token message(LoginToken token) {
    String credential = token.source().credential();
    io.quorumkeep.v1.Token.Builder out = io.quorumkeep.v1.Token.newBuilder();
    Duration maxLifetime = token.maxLifetime();
    if (maxLifetime != null) {
      out.setMaxLifetime(TimeMessages.of(maxLifetime));
    }
    return out.setParentTokenId(token.parent())
        .setNotRenewable(token.notRenewable())
        .setDisplayName(token.displayName())
        .setTokenId(token.id())
        .setPrincipal(token.principal().uri())
        .setCredential(credential.isEmpty() ? "certificate" : credential)
        .setCreateTime(TimeMessages.of(token.createdAt()))
        .setRenewTime(TimeMessages.of(token.renewedAt()))
        .setExpireTime(TimeMessages.of(token.expiresAt()))
        .setLifetime(TimeMessages.of(token.lifetime()))
        .build();
  }

  /** Draws the token. The log gets only its digest. */
  private static final class Create
      implements Operation<CreateTokenRequest, CreateTokenResponse, Dependencies> {
    @Override
    public CreateTokenRequest complete(CreateTokenRequest request, Dependencies deps) {
      try (SecretBytes token =
          deps.materials().randomBytes(LoginSecrets.RANDOM_BYTES, LoginSecrets::token)) {
        return request.toBuilder().setSecret(token.lend(ByteString::copyFrom)).build();
      }
    }

    @Override
    public Settled settle(
        CreateTokenRequest request, Dependencies deps, @Nullable RejectionReason refused) {
      try (SecretBytes token = SecretBytes.takeOwnership(request.getSecret().toByteArray())) {
        return Settled.ofNonce(new Digest(token.lend(LoginSecrets::digest)), null);
      }
    }

    @Override
    public ParsedRequest.Change read(CreateTokenRequest request, Settled settled) {
      return new ParsedRequest.ChangeToken(
          new TokenCommand.Create(
              LoginSecrets.tokenId(RequestFieldParser.settled(settled.nonce()).bytes()),
              request.hasLifetime() ? lifetime("lifetime", request.getLifetime()) : USUAL_LIFETIME,
              request.getChild(),
              request.hasMaxLifetime() ? lifetime("max_lifetime", request.getMaxLifetime()) : null,
              request.getNotRenewable(),
              RequestFieldParser.text(
                  "display_name", request.getDisplayName(), MAX_DISPLAY_NAME_LENGTH)));
    }

    @Override
    public CompletableFuture<CreateTokenResponse> answer(
        CreateTokenRequest request, CommandOutcome outcome, Dependencies deps) {
      return CompletableFuture.completedFuture(
          OperationRegistry.showing(CreateTokenResponse.getDefaultInstance(), outcome).toBuilder()
              .setSecret(request.getSecret())
              .build());
    }
  }

  private static final class RevokeAll
      implements Operation<RevokeTokensRequest, RevokeTokensResponse, Dependencies> {
    @Override
    public ParsedRequest.Change read(RevokeTokensRequest request, Settled settled) {
      var unused = RequestFieldParser.reason(request.getReason());
      if (request.getIssuer().isEmpty() && request.getPrincipal().isEmpty()) {
        throw RequestRejectedException.ofField(
            ErrorCatalog.INVALID_ARGUMENT, "principal", "specify an issuer, a principal or both");
      }
      return new ParsedRequest.ChangeToken(
          new TokenCommand.RevokeAll(filter(request.getIssuer(), request.getPrincipal())));
    }

    @Override
    public CompletableFuture<RevokeTokensResponse> answer(
        RevokeTokensRequest request, CommandOutcome outcome, Dependencies deps) {
      RevokedTokens revoked = (RevokedTokens) Objects.requireNonNull(outcome.resource());
      return CompletableFuture.completedFuture(
          RevokeTokensResponse.newBuilder().setRevokedTokens(revoked.count()).build());
    }
  }
}
