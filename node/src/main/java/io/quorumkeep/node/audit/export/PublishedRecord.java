// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.audit.ChainHead;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * A record as a topic or file has it. Only the fields that the chain covers are read.
 *
 * @param clusterId of the cluster that it says it is of
 * @param after the head of the chain after it, as it says
 */
public record PublishedRecord(String clusterId, AuditRecord record, ChainHead after) {
  /**
   * Reads the form that {@link AuditJsonEncoder} writes.
   *
   * @throws IllegalArgumentException if it is no audit record
   */
  public static PublishedRecord of(JsonNode root) {
    JsonNode own = root.path("unmapped").path("quorumkeep");
    JsonNode attestation = root.path("unmapped").path("attestation_list").path(0);
    long sequence = root.path("metadata").path("sequence").asLong();
    int decision = own.path("decision").asInt();
    List<Detail> details = new ArrayList<>();
    own.path("details")
        .forEach(each ->
            details.add(new Detail(each.path("name").asText(), each.path("value").asText())));
    AuditDecision decided =
        Stream.of(AuditDecision.values())
            .filter(each -> each.number() == decision && sequence > 0)
            .findFirst()
            .orElseThrow(
                () -> new IllegalArgumentException("it contains data that is not an audit record"));
    return new PublishedRecord(
        attestation.path("authority_uid").asText(),
        new AuditRecord(
            sequence,
            root.path("time").asLong(),
            own.path("raft_term").asLong(),
            own.path("raft_index").asLong(),
            own.path("node").asText(),
            root.path("actor").path("user").path("uid").asText(),
            own.path("source").asText(),
            own.path("operation").asText(),
            root.path("resources").path(0).path("uid").asText(),
            own.path("version").asInt(),
            RequestId.parse(root.path("api").path("request").path("uid").asText()),
            decided,
            own.path("reason").asText(),
            details),
        new ChainHead(
            sequence,
            HexFormat.of().parseHex(attestation.path("fingerprint").path("value").asText())));
  }
}
