// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Explains why input is invalid, but only if that can be seen from the input without the key. So an
 * honest caller learns of its mistake, and nobody learns how to forge.
 */
final class InvalidInputDiagnosis {
  /** The fields in which callers give back what a cluster, or the other party, made. */
  private static final List<String> GIVEN =
      List.of(
          "ciphertext", "signature", "mac", "wrapped_key", "wrapped_material", "peer_public_key");

  private InvalidInputDiagnosis() {}

  /**
   * Makes the error for the caller.
   *
   * @param key that refused the input; null if the request named none
   * @param bySecretKey whether a secret key must have made what was given: then a ciphertext begins
   *     with the header of {@link Ciphertext}
   */
  static RequestRejectedException of(
      Rejection rejection, Message request, @Nullable KeyName key, boolean bySecretKey) {
    RequestRejectedException refused = RequestRejectedException.of(rejection);
    if (rejection.reason() != RejectionReason.INPUT_REFUSED) {
      return refused;
    }
    for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
      if (GIVEN.contains(field.getName())) {
        return explained(refused, field, (ByteString) request.getField(field), key, bySecretKey);
      }
    }
    return refused;
  }

  private static RequestRejectedException explained(
      RequestRejectedException refused,
      FieldDescriptor field,
      ByteString given,
      @Nullable KeyName key,
      boolean bySecretKey) {
    String what = "the " + field.getName().replace('_', ' ');
    if (given.isEmpty()) {
      return because("EMPTY", what + " is empty");
    }
    if (isText(given)) {
      return because(
          "TEXT", what + " is text, not binary: if it is base64, hex or PEM, decode it first");
    }
    if (!bySecretKey || !field.getName().equals("ciphertext")) {
      return refused;
    }
    Ciphertext read = Ciphertext.readOrNull(given.toByteArray());
    if (read != null && !read.name().key().equals(key)) {
      return because("OTHER_KEY", "the ciphertext header names another key; use that key");
    }
    return read == null
        ? because(
            "UNKNOWN_FORMAT",
            "the input has no ciphertext header: it is something else, or damaged; if it was"
                + " encrypted with a public key, specify the key")
        : refused;
  }

  private static RequestRejectedException because(String input, String description) {
    return RequestRejectedException.of(ErrorCatalog.INPUT_REFUSED, description)
        .with("input", input);
  }

  /** What a key made looks like noise, so it is not readable by chance. */
  private static boolean isText(ByteString given) {
    for (int i = 0; i < given.size(); i++) {
      int c = given.byteAt(i);
      if ((c < ' ' || c > '~') && c != '\n' && c != '\r' && c != '\t') {
        return false;
      }
    }
    return true;
  }
}
