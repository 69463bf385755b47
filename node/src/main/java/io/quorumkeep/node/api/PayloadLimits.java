// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.v1.ComputeItem;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.GenerateDataKeyPairRequest;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.GenerateMacRequest;
import io.quorumkeep.v1.ReEncryptRequest;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.WrapKeyRequest;
import java.util.List;

/**
 * How much data one call may carry, over any API. A call may hand back more than a call may
 * protect, and the transports take more than both. So every API takes back what any API produced.
 *
 * @param maxMessageBytes as configured
 */
public record PayloadLimits(int maxMessageBytes) {
  public static final PayloadLimits DEFAULTS = new PayloadLimits(256 << 10);

  /**
   * What the results of a batch add to its data: 1,000 headers and tags, or 256 ML-DSA signatures.
   */
  private static final int RESULT_BYTES = 1_280 << 10;

  /** The names, request ids and framing of a full batch. */
  private static final int ENVELOPE_BYTES = 256 << 10;

  private static final List<Class<?>> PROTECTING =
      List.of(
          EncryptRequest.class,
          GenerateDataKeyRequest.class,
          GenerateDataKeyPairRequest.class,
          WrapKeyRequest.class,
          SignRequest.class,
          GenerateMacRequest.class);

  /** The data that one call may protect. */
  private int maxProtectedBytes() {
    return 2 * maxMessageBytes;
  }

  /** All data of one call. To re-encrypt, the associated data is given twice. */
  private int maxDataBytes() {
    return 2 * maxProtectedBytes() + RESULT_BYTES;
  }

  /** The largest gRPC request to the crypto service. */
  public int maxCryptoRequestBytes() {
    return maxDataBytes() + ENVELOPE_BYTES;
  }

  /** The largest HTTP body, in which the data is base64. */
  public int maxBodyBytes() {
    return maxDataBytes() / 3 * 4 + ENVELOPE_BYTES;
  }

  /**
   * Checks a request.
   *
   * @param isComputation whether it is for the crypto service
   * @throws RequestRejectedException if it is too large
   */
  void check(Message request, boolean isComputation) {
    if (request.getSerializedSize() <= maxProtectedBytes()) {
      return;
    }
    if (!isComputation) {
      throw tooLarge("the request has", request.getSerializedSize(), maxProtectedBytes());
    }
    long all = 0;
    long toProtect = 0;
    for (Message item : itemsOf(request)) {
      long bytes = dataOf(item);
      all += bytes;
      if (PROTECTING.contains(item.getClass())) {
        toProtect += bytes;
      } else if (item instanceof ReEncryptRequest again) {
        // Counted twice, so that there is room for a result with a longer header.
        all += again.getCiphertext().size();
        int bound = again.getAssociatedData().size() + again.getContext().size();
        if (again.getNewAssociatedData().size() + again.getNewContext().size() > bound) {
          toProtect += bytes - bound;
        }
      }
    }
    if (toProtect > maxProtectedBytes()) {
      throw tooLarge("the data to protect has", toProtect, maxProtectedBytes());
    }
    if (all > maxDataBytes()) {
      throw tooLarge("the data counts as", all, maxDataBytes());
    }
  }

  private static List<Message> itemsOf(Message request) {
    if (!(request instanceof ComputeRequest many)) {
      return List.of(request);
    }
    return many.getItemsList().stream()
        .map(ComputeItem::getAllFields)
        .flatMap(operation -> operation.values().stream())
        .map(Message.class::cast)
        .toList();
  }

  private static long dataOf(Message item) {
    return item.getAllFields().values().stream()
        .mapToLong(value -> value instanceof ByteString data ? data.size() : 0)
        .sum();
  }

  private static RequestRejectedException tooLarge(String what, long bytes, int limit) {
    return RequestRejectedException.of(
            ErrorCatalog.MESSAGE_TOO_LARGE,
            what + " " + bytes + " bytes, but this node accepts at most " + limit + " in one call")
        .with("limit", Integer.toString(limit));
  }
}
