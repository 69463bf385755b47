// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.Message;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.domain.batch.CommandBody;
import java.util.List;

/**
 * The part that is specific to one operation of the crypto service. All the rest is written once,
 * in {@link CryptoDispatcher}.
 *
 * @param <Q> the request message
 */
interface CryptoOperation<Q extends Message> {
  /**
   * Reads the request, and says which keys it uses.
   *
   * @throws RequestRejectedException if a field is not as it must be
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException if it does not say which key it
   *     is about
   */
  List<CommandBody.Use> uses(Q request);

  /**
   * Computes the response, but for the name of the version and the number of the audit record.
   * Every use was allowed, and its record is durable.
   *
   * @param keys in the order of the uses; the response names the last
   * @throws io.quorumkeep.node.crypto.InvalidCryptoInputException if what the caller gave is not of
   *     the key
   */
  Message.Builder compute(Q request, List<KeyHandle> keys);

  /** Whether it takes long whatever the key is, so that it has its turn among those that do. */
  default boolean takesLong() {
    return false;
  }
}
