// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.google.protobuf.Descriptors.Descriptor;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Lets a caller hand a response back as it came, to decrypt, unwrap or verify what is in it. */
final class ReturnedAnswers {
  /** Every response of the crypto service has it, and no request. */
  private static final String SEQUENCE = "auditSequence";

  private static final String RE_ENCRYPT = "ReEncryptRequest";
  private static final Set<String> BESIDE_CIPHERTEXT =
      Set.of("source", "plaintext", "publicKey", "privateKey", "versionCreateTime");

  /** By request: the fields of the responses that it takes which are no input for it. */
  private static final Map<String, Set<String>> OUTPUTS =
      Map.ofEntries(
          Map.entry("DecryptRequest", BESIDE_CIPHERTEXT),
          Map.entry(RE_ENCRYPT, BESIDE_CIPHERTEXT),
          Map.entry("DecapsulateRequest", Set.of("sharedSecret")),
          Map.entry("UnwrapKeyRequest", Set.of()),
          Map.entry("VerifyRequest", Set.of()),
          Map.entry("VerifyMacRequest", Set.of()));

  private ReturnedAnswers() {}

  /** Whether requests of this type process what an earlier answer held. */
  static boolean areTakenBy(Descriptor request) {
    return OUTPUTS.containsKey(request.getName());
  }

  /** The fields of an object that are meant for the request: all, unless it is a response. */
  static Map<String, JsonValue> inputs(Descriptor request, JsonValue object) {
    Set<String> outputs = OUTPUTS.get(request.getName());
    if (outputs == null || !object.get(SEQUENCE).isPresent()) {
      return object.fields();
    }
    Map<String, JsonValue> inputs = new LinkedHashMap<>(object.fields());
    inputs.remove(SEQUENCE);
    inputs.keySet().removeAll(outputs);
    // A response names the version that made the ciphertext. A key's name is the caller's target.
    if (request.getName().equals(RE_ENCRYPT)
        && object.get("name").text("").contains("/versions/")) {
      inputs.put("source", inputs.remove("name"));
    }
    return inputs;
  }
}
