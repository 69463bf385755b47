// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.util.Collections;
import java.util.Map;

/** The cluster's own API as JSON. The certificate of the connection says who asks. */
final class JsonDialect implements HttpApiDialect {
  static final Map<String, String> HEADERS = Map.of("Content-Type", "application/json");

  @Override
  public String resultField() {
    return "ciphertext";
  }

  @Override
  public boolean offers(CryptoWorkload workload, CallMode mode) {
    return true;
  }

  @Override
  public RawHttpRequest request(CryptoWorkload workload, CallMode mode, String keyId) {
    String name = "namespaces/" + BenchRequests.NAMESPACE + "/keys/" + keyId;
    String method = workload.encrypts() ? "encrypt" : "generateDataKey";
    String field =
        workload.encrypts()
            ? "\"plaintext\":\"" + workload.base64() + "\""
            : "\"length\":" + workload.bytes();
    if (mode.keysPerCall() == 1) {
      return RawHttpRequest.post("/v1/" + name + ":" + method, HEADERS, "{" + field + "}");
    }
    String item = "{\"" + method + "\":{\"name\":\"" + name + "\"," + field + "}}";
    String items = String.join(",", Collections.nCopies(mode.keysPerCall(), item));
    return RawHttpRequest.post("/v1/keys:compute", HEADERS, "{\"items\":[" + items + "]}");
  }
}
