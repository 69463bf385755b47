// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.domain.policy.KnownCallers;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.trust.Retirement;
import io.quorumkeep.node.domain.trust.TrustCommand;
import io.quorumkeep.node.domain.trust.TrustKind;
import io.quorumkeep.node.domain.trust.TrustRules;
import io.quorumkeep.node.state.query.ClusterView;
import io.quorumkeep.v1.ListTrustRequest;
import io.quorumkeep.v1.ListTrustResponse;
import io.quorumkeep.v1.RetireTrustedKeyRequest;
import io.quorumkeep.v1.RetireTrustedKeyResponse;
import io.quorumkeep.v1.RevokeCertificateRequest;
import io.quorumkeep.v1.RevokeCertificateResponse;
import io.quorumkeep.v1.TrustEntry;
import io.quorumkeep.v1.TrustStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations of {@code TrustService}. */
public final class TrustOperations {
  private static final Duration MAX_SILENCE = Duration.ofSeconds(3);

  private TrustOperations() {}

  /** What these operations use on the node that takes the request. */
  public record Dependencies(
      Supplier<TrustRules> trust,
      Supplier<GrantSet> grants,
      ClusterView cluster,
      Supplier<Instant> now) {}

  public static OperationGroup<Dependencies> group() {
    OperationGroup<Dependencies> to = new OperationGroup<>();
    to.question(
        ListTrustRequest.getDefaultInstance(),
        ListTrustResponse.getDefaultInstance(),
        request -> {
          PageRequest page = PageRequest.of(request, request.getPageSize(), request.getPageToken());
          return (visibility, deps) -> list(page, deps.trust().get());
        });
    to.add(
        RevokeCertificateRequest.getDefaultInstance(),
        RevokeCertificateResponse.getDefaultInstance(),
        new Retire<>(TrustOperations::revoke, TrustOperations::revoked));
    to.add(
        RetireTrustedKeyRequest.getDefaultInstance(),
        RetireTrustedKeyResponse.getDefaultInstance(),
        new Retire<>(
            TrustOperations::retire,
            (entry, deps) -> RetireTrustedKeyResponse.newBuilder().setEntry(entry).build()));
    return to;
  }

  private static TrustCommand revoke(RevokeCertificateRequest request) {
    var unused = RequestFieldParser.reason(request.getReason());
    String principal = RequestFieldParser.principal("principal", request.getPrincipal()).uri();
    if (request.hasIssuedBefore() != request.getFingerprint().isEmpty()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, "fingerprint", "set either fingerprint or issued_before");
    }
    return request.hasIssuedBefore()
        ? new TrustCommand(
            "", principal, RequestFieldParser.timestamp("issued_before", request.getIssuedBefore()))
        : new TrustCommand(fingerprint(request.getFingerprint()), principal, null);
  }

  private static RevokeCertificateResponse revoked(TrustEntry entry, Dependencies deps) {
    var response = RevokeCertificateResponse.newBuilder().setEntry(entry);
    String principal = entry.getPrincipal();
    if (entry.hasIssuedBefore()
        && !deps.grants().get().allowAnything(new Principal(principal))
        && deps.trust().get().membership().members().keySet().stream()
            .noneMatch(node -> principal.endsWith("/node/" + node))) {
      response.addWarnings(principal + " has no grant and is no known node; check its spelling");
    }
    KnownCallers callers = deps.cluster().callers();
    if (entry.hasIssuedBefore() && callers != null) {
      callers.whyNobodyMatches(new PrincipalPattern(principal)).ifPresent(response::addWarnings);
    }
    return response.build();
  }

  private static TrustCommand retire(RetireTrustedKeyRequest request) {
    var unused = RequestFieldParser.reason(request.getReason());
    return TrustCommand.retire(fingerprint(request.getFingerprint()));
  }

  private static String fingerprint(String text) {
    if (!text.matches("[0-9a-f]{32}")) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "fingerprint",
          "expected the first 32 digits of the public key's SHA-256, in lowercase hexadecimal");
    }
    return text;
  }

  private static ListTrustResponse list(PageRequest request, TrustRules trust) {
    SortedMap<String, TrustEntry> all = new TreeMap<>();
    Stream.concat(
            trust.keys().known().stream()
                .filter(key -> !trust.retired().has(key))
                .map(key -> entry(key.kind(), key.fingerprint(), trust).build()),
            trust.retired().all().stream().map(each -> entry(each, trust)))
        .forEach(entry -> all.put(placeOf(entry), entry));
    var page =
        request.of(List.copyOf(all.tailMap(request.afterText() + "\0").values()), entry -> entry);
    return ListTrustResponse.newBuilder()
        .addAllEntries(page.messages())
        .setNextPageToken(page.next(TrustOperations::placeOf))
        .build();
  }

  private static String placeOf(TrustEntry entry) {
    return entry.getKindValue() + entry.getPrincipal() + " " + entry.getFingerprint();
  }

  private static TrustEntry.Builder entry(TrustKind kind, String fingerprint, TrustRules trust) {
    List<String> nodes = trust.keys().nodesWith(fingerprint);
    return TrustEntry.newBuilder()
        .setKindValue(kind.number())
        .setFingerprint(fingerprint)
        .addAllNodes(nodes)
        .setStatus(
            nodes.isEmpty() ? TrustStatus.TRUST_STATUS_UNUSED : TrustStatus.TRUST_STATUS_CURRENT);
  }

  private static TrustEntry entry(Retirement retired, TrustRules trust) {
    TrustEntry.Builder entry =
        entry(retired.kind(), retired.fingerprint(), trust)
            .setStatus(TrustStatus.TRUST_STATUS_RETIRED)
            .setPrincipal(retired.principal())
            .setRetireTime(TimeMessages.of(retired.at()));
    Instant before = retired.issuedBefore();
    return (before == null ? entry : entry.setIssuedBefore(TimeMessages.of(before))).build();
  }

  private record Retire<Q extends Message, A extends Message>(
      Function<Q, TrustCommand> parser, BiFunction<TrustEntry, Dependencies, A> response)
      implements Operation<Q, A, Dependencies> {
    @Override
    public ParsedRequest.Change read(Q request, Settled settled) {
      return new ParsedRequest.ChangeTrust(parser.apply(request), settled.members());
    }

    @Override
    public Settled settle(Q request, Dependencies deps, @Nullable RejectionReason refused) {
      Instant since = deps.now().get().minus(MAX_SILENCE);
      List<String> running = new ArrayList<>(List.of(deps.cluster().status().node()));
      deps.cluster().news().lastHeard().get().entrySet().stream()
          .filter(each -> each.getValue().isAfter(since))
          .forEach(each -> running.add(each.getKey()));
      return Settled.ofMembers(running);
    }

    @Override
    public CompletableFuture<A> answer(Q request, CommandOutcome outcome, Dependencies deps) {
      TrustRules trust = deps.trust().get();
      Retirement inForce = trust.retired().find(parser.apply(request).id());
      return CompletableFuture.completedFuture(
          response.apply(entry(Objects.requireNonNull(inForce), trust), deps));
    }
  }
}
