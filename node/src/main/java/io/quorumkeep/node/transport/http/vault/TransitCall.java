// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.protobuf.Message;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.auth.CallerIdentity;
import io.quorumkeep.node.domain.Ancestors;
import io.quorumkeep.node.transport.http.HttpCall;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A request to a mount, from a caller who is known.
 *
 * @param mount the namespace
 * @param keyId of the key in the path; empty if the path has none
 * @param ancestors of the cluster, which tell whether a missing key may be a lost one
 */
record TransitCall(
    HttpCall http,
    CallerIdentity who,
    String mount,
    String keyId,
    JsonValue body,
    Ancestors ancestors) {
  String namespace() {
    return "namespaces/" + mount;
  }

  /** The name of a key of this mount. The gateway checks it. */
  String keyName(String key) {
    return namespace() + "/keys/" + key;
  }

  /** The name of the key in the path. */
  String keyName() {
    return keyName(keyId);
  }

  String versionName(int number) {
    return keyName() + "/versions/" + number;
  }

  /** Reads the key in the path with a version; 0 stands for the current one. */
  CompletableFuture<GetKeyResponse> getKey(int version) {
    return ask(
        GetKeyRequest.newBuilder().setName(version == 0 ? keyName() : versionName(version)).build(),
        (GetKeyResponse found) -> found);
  }

  /** Refuses a body or an item that names another key than the path. */
  void requireOwnName(JsonValue object) {
    JsonValue name = object.get("name");
    if (VaultParameters.isSet(name) && !name.text().equals(keyId)) {
      throw name.refusal("differs from the key in the path: omit it");
    }
  }

  <A extends Message, T> CompletableFuture<T> ask(Message request, Function<A, T> reader) {
    return http.ask(who, request, reader);
  }
}
