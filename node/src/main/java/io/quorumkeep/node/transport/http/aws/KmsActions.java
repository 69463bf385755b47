// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** All actions that are served, each with the parameters that it honors. */
final class KmsActions {
  private static final String SERVICE = "TrentService.";

  private final Map<String, Action> byTarget = new LinkedHashMap<>();

  private record Action(
      Set<String> parameters, Function<KmsCall, CompletableFuture<HttpApiResponse>> answer) {}

  KmsActions() {
    EncryptionActions.declare(this);
    SigningActions.declare(this);
    KeyActions.declare(this);
    AttributeActions.declare(this);
    AliasActions.declare(this);
    GrantActions.declare(this);
    ImportActions.declare(this);
  }

  /**
   * Declares an action.
   *
   * @param parameters with blanks between them
   */
  void add(
      String name,
      String parameters,
      Function<KmsCall, CompletableFuture<HttpApiResponse>> answer) {
    byTarget.put(SERVICE + name, new Action(Set.of(parameters.split(" ", -1)), answer));
  }

  CompletableFuture<HttpApiResponse> answer(String target, KmsCall call) {
    Action action = byTarget.get(target);
    if (action == null) {
      throw AwsError.UNSUPPORTED_OPERATION.because(
          AwsError.shown(target) + " is not supported; docs/guides/aws-kms.md lists what is");
    }
    call.parameters()
        .fields()
        .forEach((name, value) -> {
          if (!action.parameters().contains(name) && !changesNothing(name, value)) {
            throw AwsError.UNSUPPORTED_OPERATION.because(
                AwsError.shown(name) + " is not supported; omit it");
          }
        });
    return action.answer().apply(call);
  }

  /** Clients spell out some defaults of what is not offered here. */
  private static boolean changesNothing(String name, JsonValue value) {
    return !value.isPresent()
        || switch (name) {
          case "DryRun", "MultiRegion" -> !value.flag(false);
          case "DryRunModifiers" -> value.list().isEmpty();
          // No policy that is accepted locks anybody out.
          case "BypassPolicyLockoutSafetyCheck" -> value.kind() == JsonValue.Kind.FLAG;
          case "GrantTokens" -> {
            value.list().forEach(GrantActions::checkToken);
            yield true;
          }
          default -> false;
        };
  }
}
