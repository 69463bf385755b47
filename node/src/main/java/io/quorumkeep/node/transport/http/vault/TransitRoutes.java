// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.domain.Ancestors;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpCall;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Routes a request below a mount. */
final class TransitRoutes {
  private static final Set<String> TRUE = Set.of("true", "True", "TRUE", "t", "T", "1");

  private TransitRoutes() {}

  /** The path begins with the namespace and the operation. */
  static CompletableFuture<HttpApiResponse> answer(
      HttpCall http, CallerIdentity who, List<String> path, Ancestors ancestors) {
    String first = path.size() > 2 ? path.get(2) : "";
    String second = path.size() > 3 ? path.get(3) : "";
    // The operation, and how many segments follow it.
    String shape = path.get(1) + "/" + (path.size() - 2);
    String key =
        switch (path.get(1)) {
          case "datakey", "export" -> second;
          case "random" -> "";
          default -> first;
        };
    TransitCall call =
        new TransitCall(http, who, path.get(0), key, VaultParameters.of(http), ancestors);
    if (shape.equals("keys/0")) {
      requireList(http);
      return TransitKeyEndpoints.list(call);
    }
    call.requireOwnName(call.body());
    if (shape.equals("keys/1") && http.verb().equals("GET")) {
      return TransitKeyDescription.read(call);
    }
    Supplier<CompletableFuture<HttpApiResponse>> endpoint;
    if (shape.equals("keys/1") && http.verb().equals("DELETE")) {
      endpoint = () -> TransitKeyConfig.delete(call);
    } else if (shape.equals("export/2") || shape.equals("export/3")) {
      VaultAdapter.requireRead(http);
      endpoint = () -> TransitExport.answer(call, first, path.size() > 4 ? path.get(4) : "");
    } else {
      endpoint = write(call, shape.equals("keys/2") ? "keys/*/" + second : shape, first, second);
      VaultAdapter.requireWrite(http);
    }
    VaultAdapter.requireNoQuery(http);
    return endpoint.get();
  }

  private static Supplier<CompletableFuture<HttpApiResponse>> write(
      TransitCall call, String shape, String first, String second) {
    return switch (shape) {
      case "encrypt/1" -> () -> TransitEncryptionEndpoints.encrypt(call, first);
      case "decrypt/1" -> () -> TransitEncryptionEndpoints.decrypt(call, first);
      case "rewrap/1" -> () -> TransitEncryptionEndpoints.rewrap(call, first);
      case "datakey/2" -> () -> TransitEncryptionEndpoints.dataKey(call, first, second);
      case "random/0", "random/1", "random/2" ->
          () -> TransitEncryptionEndpoints.random(call, first, second);
      case "sign/1", "sign/2" -> () -> new TransitSigningEndpoints(call, first, second).sign();
      case "verify/1", "verify/2" ->
          () -> new TransitSigningEndpoints(call, first, second).verify();
      case "hmac/1", "hmac/2" -> () -> new TransitSigningEndpoints(call, first, second).hmac();
      case "keys/1" -> () -> TransitKeyEndpoints.create(call);
      case "keys/*/rotate" -> () -> TransitKeyEndpoints.rotate(call);
      case "keys/*/config" -> () -> TransitKeyConfig.configure(call);
      case "keys/*/trim" -> () -> TransitKeyConfig.trim(call);
      default -> throw HttpRefusal.unknownPath();
    };
  }

  private static void requireList(HttpCall call) {
    if (!call.verb().equals("LIST") && !call.verb().equals("GET")) {
      throw HttpRefusal.wrongVerb("LIST, GET");
    }
    if (!Set.of("list").containsAll(call.query().keySet())) {
      throw HttpRefusal.invalid("", "lists are not paginated: omit all parameters but \"list\"");
    }
    if (!TRUE.containsAll(call.query().getOrDefault("list", List.of()))) {
      throw HttpRefusal.invalid("list", "this path can only be listed: send list=true");
    }
  }
}
