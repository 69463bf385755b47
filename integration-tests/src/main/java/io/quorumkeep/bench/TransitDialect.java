// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.Collections;
import java.util.Map;

/** Vault's transit API. The protocol adapter and a real Vault get the same requests. */
final class TransitDialect implements HttpApiDialect {
  static final TransitDialect ANYBODY = new TransitDialect("");

  private final String token;

  /** Asks with this token, or with none if it is empty. */
  TransitDialect(String token) {
    this.token = token;
  }

  @Override
  public String resultField() {
    return "ciphertext";
  }

  @Override
  public boolean offers(CryptoWorkload workload, CallMode mode) {
    return workload.encrypts() || mode.keysPerCall() == 1;
  }

  @Override
  public RawHttpRequest request(CryptoWorkload workload, CallMode mode, String keyId) {
    if (workload.makesDataKeys()) {
      return post(
          BenchRequests.NAMESPACE + "/datakey/plaintext/" + keyId,
          "{\"bits\":" + workload.bytes() * Byte.SIZE + "}");
    }
    String item = "{\"plaintext\":\"" + workload.base64() + "\"}";
    String items = String.join(",", Collections.nCopies(mode.keysPerCall(), item));
    return post(
        BenchRequests.NAMESPACE + "/encrypt/" + keyId,
        mode.keysPerCall() == 1 ? item : "{\"batch_input\":[" + items + "]}");
  }

  /** Any request of Vault's API that has a body. */
  RawHttpRequest post(String path, String body) {
    return RawHttpRequest.post(
        "/v1/" + path,
        token.isEmpty() ? Map.of("X-Vault-Request", "true") : Map.of("X-Vault-Token", token),
        body);
  }
}
