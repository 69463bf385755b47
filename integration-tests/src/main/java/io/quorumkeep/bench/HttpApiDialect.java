// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

/** How a protocol over HTTP asks for encryptions and data keys, as one caller. */
interface HttpApiDialect {
  /** What each good result has once in the response. */
  String resultField();

  /** Whether the protocol has a request for so many of these in a call. */
  boolean offers(CryptoWorkload workload, CallMode mode);

  /** A request that is good for some minutes, for a key of {@link BenchRequests}. */
  RawHttpRequest request(CryptoWorkload workload, CallMode mode, String keyId);
}
