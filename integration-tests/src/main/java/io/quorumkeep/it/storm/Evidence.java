// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import io.quorumkeep.v1.AuditRecord;
import java.util.List;
import java.util.Map;

/**
 * What the cluster and the topic hold after a storm.
 *
 * @param trail the cluster's audit records, in order
 * @param topic the committed records of the topic, in order; read after the trail
 * @param keys the final state of each key that a caller named
 * @param material the fingerprint of each readable version, by its name
 * @param digests the log index and state digest of each member
 */
record Evidence(
    List<Entry> trail,
    List<Entry> topic,
    Map<String, KeyModel> keys,
    Map<String, String> material,
    Map<String, String> digests) {

  /**
   * The part of an audit record that the checker needs.
   *
   * @param reason empty if the request was allowed
   * @param head the first eight bytes of the verified chain head
   */
  record Entry(
      long sequence,
      String requestId,
      String operation,
      String resource,
      int version,
      String reason,
      long head) {
    static Entry of(AuditRecord record) {
      return new Entry(
          record.getSequence(),
          record.getRequestId(),
          record.getOperation().intern(),
          record.getResource().intern(),
          record.getVersion(),
          record.getReason().intern(),
          record.getChainHead().asReadOnlyByteBuffer().getLong());
    }

    boolean isAllowed() {
      return reason.isEmpty();
    }

    /** Whether this can be the record of the response that the caller got. */
    boolean explains(Call call) {
      Call.Result result = call.result();
      return requestId.equals(call.requestId())
          && operation.equals(call.operation().name())
          && reason.equals(result.reason())
          && (!call.isRelease()
              || (sequence == result.sequence()
                  && version == result.version()
                  && resource.equals(call.key())));
    }
  }
}
