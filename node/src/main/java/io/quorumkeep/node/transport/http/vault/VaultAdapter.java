// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.Routes;
import io.quorumkeep.node.api.auth.Authenticator;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.domain.Ancestors;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpCall;
import io.quorumkeep.node.transport.http.ProtocolAdapter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Routes a request by its Vault path, and authenticates the caller. */
public final class VaultAdapter implements ProtocolAdapter {
  static final String TOKEN = "X-Vault-Token";
  private static final String ROOT = "/v1/";
  private static final int MAX_SEGMENTS = 48;

  private static final Set<String> ROOT_NAMESPACE =
      Set.of("", "/", "root", "root/", "/root", "/root/");

  private final Routes jsonRoutes = new Routes();
  private final VaultAuthEndpoints tokens;
  private final BooleanSupplier isReady;
  private final Supplier<Ancestors> ancestors;

  /**
   * Makes the protocol adapter.
   *
   * @param isReady whether requests should be sent to this node
   */
  public VaultAdapter(
      Authenticator authentication, BooleanSupplier isReady, Supplier<Ancestors> ancestors) {
    this.tokens = new VaultAuthEndpoints(authentication);
    this.isReady = isReady;
    this.ancestors = ancestors;
  }

  @Override
  public String name() {
    return "vault";
  }

  /**
   * A mount may be called like a path of the JSON protocol adapter, so headers decide where they
   * can.
   */
  @Override
  public boolean takes(HttpCall call) {
    return !call.header(TOKEN).isEmpty()
        || !call.header("X-Vault-Request").isEmpty()
        || call.rawPath().startsWith(ROOT + "sys/")
        || call.rawPath().startsWith(ROOT + "auth/")
        || (!VaultAuthEndpoints.token(call).isEmpty() && isOnlyOfTransit(call.rawPath()));
  }

  /** The JSON API takes bearer tokens too, and keeps its paths. */
  private boolean isOnlyOfTransit(String rawPath) {
    return rawPath.startsWith(ROOT)
        && !rawPath.startsWith(ROOT + "namespaces/")
        && MountPath.hasEndpoint(List.of(rawPath.substring(ROOT.length()).split("/", MAX_SEGMENTS)))
        && !jsonRoutes.has(rawPath);
  }

  @Override
  public HttpApiResponse refusal(HttpCall call, HttpRefusal refusal) {
    boolean isLogin =
        call.rawPath().startsWith(ROOT + "auth/") && call.rawPath().matches(".*/login/?");
    return refusal.httpCode() == 401 && !isLogin && !VaultAuthEndpoints.token(call).isEmpty()
        ? VaultResponses.invalidToken(refusal)
        : refusal(refusal);
  }

  @Override
  public HttpApiResponse refusal(HttpRefusal refusal) {
    return VaultResponses.error(refusal);
  }

  /** Errors and empty responses have no envelope for it. */
  @Override
  public String requestIdHeader() {
    return "X-Request-Id";
  }

  @Override
  public CompletableFuture<HttpApiResponse> answer(HttpCall call) {
    return route(call).thenApply(response -> VaultResponses.identified(response, call.requestId()));
  }

  private CompletableFuture<HttpApiResponse> route(HttpCall call) {
    if (!ROOT_NAMESPACE.containsAll(call.headers("X-Vault-Namespace"))) {
      throw HttpRefusal.invalid(
          "",
          "there is only the root namespace: omit the header X-Vault-Namespace, and put the"
              + " namespace before the mount");
    }
    if (call.headers("X-Vault-Wrap-TTL").stream().anyMatch(value -> !value.isEmpty())) {
      throw HttpRefusal.invalid("", "the header X-Vault-Wrap-TTL is not supported: omit it");
    }
    if (Set.copyOf(call.headers(TOKEN)).size() > 1) {
      throw HttpRefusal.invalid("", "send the header " + TOKEN + " only once");
    }
    List<String> path = segments(call.rawPath());
    return switch (path.get(0)) {
      case "sys" ->
          path.get(1).equals("mounts")
              ? mounts(call, path.subList(2, path.size()))
              : system(call, String.join("/", path.subList(1, path.size())));
      case "auth" -> auth(call, path);
      default ->
          tokens
              .caller(call)
              .thenCompose(
                  who -> TransitRoutes.answer(call, who, MountPath.resolve(path), ancestors.get()));
    };
  }

  /** At least two. They stay as they were sent: no name needs a %, so the gateway refuses it. */
  private static List<String> segments(String rawPath) {
    if (!rawPath.startsWith(ROOT)) {
      throw HttpRefusal.unknownPath();
    }
    int end = Math.max(ROOT.length(), rawPath.length() - (rawPath.endsWith("/") ? 1 : 0));
    List<String> path = List.of(rawPath.substring(ROOT.length(), end).split("/", MAX_SEGMENTS));
    if (path.size() < 2 || path.contains("")) {
      throw HttpRefusal.unknownPath();
    }
    return path;
  }

  private CompletableFuture<HttpApiResponse> mounts(HttpCall call, List<String> path) {
    requireNoQuery(call);
    return tokens.caller(call).thenCompose(who -> new VaultMountEndpoints(call, who).answer(path));
  }

  private CompletableFuture<HttpApiResponse> system(HttpCall call, String path) {
    String mounts = "internal/ui/mounts/";
    if (path.startsWith(mounts)) {
      requireRead(call);
      String mount = MountPath.mountOf(List.of(path.substring(mounts.length()).split("/", -1)));
      return tokens
          .caller(call)
          .thenApply(who ->
              VaultResponses.data(
                  out -> out.text("path", mount + "/").text("type", "transit").nothing("options")));
    }
    HttpApiResponse status = VaultSysEndpoints.answer(call, path, isReady.getAsBoolean());
    requireRead(call);
    return CompletableFuture.completedFuture(status);
  }

  private CompletableFuture<HttpApiResponse> auth(HttpCall call, List<String> path) {
    if (path.size() > 2 && path.get(path.size() - 1).equals("login")) {
      requireWrite(call);
      return tokens.logIn(call);
    }
    String operation = path.size() == 3 && path.get(1).equals("token") ? path.get(2) : "";
    BiFunction<HttpCall, CallerIdentity, CompletableFuture<HttpApiResponse>> self =
        switch (operation) {
          case "lookup-self" -> VaultAuthEndpoints::lookUp;
          case "renew-self" -> VaultAuthEndpoints::renew;
          case "revoke-self" -> VaultAuthEndpoints::revoke;
          case "create" -> VaultAuthEndpoints::create;
          case "create-orphan" -> throw HttpRefusal.invalid("", VaultAuthEndpoints.NO_ORPHANS);
          case "lookup" -> (http, who) -> tokens.lookUpOther(http);
          case "renew" -> (http, who) -> tokens.renewOther(http);
          case "revoke" -> (http, who) -> tokens.revokeOther(http);
          case "revoke-accessor" -> VaultAuthEndpoints::revokeByAccessor;
          default -> throw HttpRefusal.unknownPath();
        };
    if (!operation.equals("lookup-self") || !call.verb().equals("GET")) {
      requireWrite(call);
    }
    requireNoQuery(call);
    return tokens.caller(call).thenCompose(who -> self.apply(call, who));
  }

  static void requireNoQuery(HttpCall call) {
    if (!call.query().isEmpty()) {
      throw HttpRefusal.invalid("", "this path takes no query: put the parameters in the body");
    }
  }

  static void requireRead(HttpCall call) {
    if (!call.verb().equals("GET") && !call.verb().equals("HEAD")) {
      throw HttpRefusal.wrongVerb("GET, HEAD");
    }
  }

  static void requireWrite(HttpCall call) {
    if (!call.verb().equals("POST") && !call.verb().equals("PUT")) {
      throw HttpRefusal.wrongVerb("POST, PUT");
    }
  }
}
