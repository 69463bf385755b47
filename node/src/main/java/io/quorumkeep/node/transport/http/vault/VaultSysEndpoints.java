// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.node.transport.http.HttpCall;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * The paths below sys that clients and load balancers ask without a token. A node that is not ready
 * counts as sealed, which is Vault's word for a server that cannot serve.
 */
final class VaultSysEndpoints {
  /** Clients choose their requests by this number. */
  private static final String VERSION = "1.13.0+quorumkeep";

  private VaultSysEndpoints() {}

  static HttpApiResponse answer(HttpCall call, String path, boolean isReady) {
    Consumer<JsonOutput> common =
        out -> out.flag("initialized", true).flag("sealed", !isReady).text("version", VERSION);
    return switch (path) {
      case "health" ->
          json(
              healthCode(call, isReady),
              common.andThen(out ->
                  out.flag("standby", false)
                      .flag("performance_standby", false)
                      .number("server_time_utc", Instant.now().getEpochSecond())));
      case "seal-status" ->
          json(
              200,
              common.andThen(out ->
                  out.text("type", "quorumkeep")
                      .number("t", 0)
                      .number("n", 0)
                      .number("progress", 0)));
      case "init" -> json(200, out -> out.flag("initialized", true));
      // Every node serves every request, so there is no leader that a client has to find.
      case "leader" ->
          json(
              200,
              out ->
                  out.flag("ha_enabled", false).flag("is_self", false).text("leader_address", ""));
      default -> throw HttpRefusal.unknownPath();
    };
  }

  /** The Go client asks for another code than 503, so that it can read the response. */
  private static int healthCode(HttpCall call, boolean isReady) {
    String name = isReady ? "activecode" : "sealedcode";
    String asked = call.query().getOrDefault(name, List.of("0")).get(0);
    return VaultParameters.code(JsonValue.of(name, asked), isReady ? 200 : 503);
  }

  private static HttpApiResponse json(int code, Consumer<JsonOutput> fields) {
    return HttpApiResponse.json(code, JsonOutput.object(fields));
  }
}
