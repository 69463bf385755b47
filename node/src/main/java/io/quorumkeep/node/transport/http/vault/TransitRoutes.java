// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.domain.Ancestors;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpCall;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Routes a request below a mount. */
final class TransitRoutes {
  private static final Set<String> TRUE = Set.of("true", "True", "TRUE", "t", "T", "1");

  /** An endpoint, which gets the two segments after its operation. */
  @FunctionalInterface
  private interface Write {
    CompletableFuture<HttpApiResponse> answer(TransitCall call, String first, String second);
  }

  private static final Write SIGN =
      (call, key, hash) -> new TransitSigningEndpoints(call, key, hash).sign();
  private static final Write VERIFY =
      (call, key, hash) -> new TransitSigningEndpoints(call, key, hash).verify();
  private static final Write HMAC =
      (call, key, hash) -> new TransitSigningEndpoints(call, key, hash).hmac();

  /** By the operation, and the number of segments that follow it. */
  private static final Map<String, Write> WRITES =
      Map.ofEntries(
          Map.entry(
              "encrypt/1", (call, key, none) -> TransitEncryptionEndpoints.encrypt(call, key)),
          Map.entry(
              "decrypt/1", (call, key, none) -> TransitEncryptionEndpoints.decrypt(call, key)),
          Map.entry("rewrap/1", (call, key, none) -> TransitEncryptionEndpoints.rewrap(call, key)),
          Map.entry("datakey/2", TransitEncryptionEndpoints::dataKey),
          Map.entry("random/0", TransitEncryptionEndpoints::random),
          Map.entry("random/1", TransitEncryptionEndpoints::random),
          Map.entry("random/2", TransitEncryptionEndpoints::random),
          Map.entry("sign/1", SIGN),
          Map.entry("sign/2", SIGN),
          Map.entry("verify/1", VERIFY),
          Map.entry("verify/2", VERIFY),
          Map.entry("hmac/1", HMAC),
          Map.entry("hmac/2", HMAC),
          Map.entry("keys/1", (call, key, none) -> TransitKeyEndpoints.create(call)),
          Map.entry("keys/*/rotate", (call, key, action) -> TransitKeyEndpoints.rotate(call)),
          Map.entry("keys/*/config", (call, key, action) -> TransitKeyConfig.configure(call)),
          Map.entry("keys/*/trim", (call, key, action) -> TransitKeyConfig.trim(call)));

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
    Write write = WRITES.get(shape);
    if (write == null) {
      throw HttpRefusal.unknownPath();
    }
    return () -> write.answer(call, first, second);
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
