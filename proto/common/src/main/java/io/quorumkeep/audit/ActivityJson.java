// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the outer form of a record: an OCSF 1.8.0 API Activity (class 6003) as canonical JSON (RFC
 * 8785).
 *
 * <p>Nothing but the covered fields, the chain and the chain's name goes into it, so whoever builds
 * it, and whenever, gets the same bytes: a lost topic or file can be made again, and one that was
 * changed is found. docs/operations/audit.md describes every field, docs/audit-record.schema.json
 * is the schema. The members of every object stand in the order of their names, which is why this
 * reads the way it does.
 *
 * <p>Writes some hundred thousand records a second, and one thread at a time.
 */
public final class ActivityJson {
  private static final int INFORMATIONAL = 1;
  private static final int LOW = 2;
  private static final int MEDIUM = 3;
  private static final int API_ACTIVITY = 600_300;
  private static final String FINGERPRINT =
      "\"fingerprint\":{\"algorithm\":\"SHA-256\",\"algorithm_id\":3,\"encoding_id\":1"
          + ",\"serialization_id\":99,\"value\":\"";

  private final JsonBytes out = new JsonBytes();
  private final OperationNames operations = new OperationNames();
  private final String cluster;
  private final String chain;
  private final byte[] uidPrefix;
  private final Fragment toRequestId = new Fragment(this::toRequestId);
  private final Fragment toMessageResource = new Fragment(this::toMessageResource);
  private final Fragment toCorrelationId = new Fragment(this::toCorrelationId);
  private final Fragment toSequence = new Fragment(this::toSequence);
  private final Fragment toTime = new Fragment(this::toTime);
  private final Fragment toFingerprint = new Fragment(this::toFingerprint);
  private final Fragment toEnd = new Fragment(this::toEnd);
  private @Nullable CoveredFields previous;

  /** Writes records of one chain: that of {@code group} in the cluster. */
  public ActivityJson(String clusterId, int group) {
    this.cluster = clusterId;
    this.chain = chainUid(clusterId, group);
    this.uidPrefix = out.quote().escaped(chain).raw("/").toBytes();
  }

  /** The name of a chain in the world. */
  public static String chainUid(String clusterId, int group) {
    return clusterId + "/audit/" + group;
  }

  /**
   * The bytes of a record; {@code before} and {@code after} are the heads of the chain around it.
   */
  public byte[] write(CoveredFields record, byte[] before, byte[] after) {
    CoveredFields last = previous;
    boolean sameCall = last != null && isSameCall(last, record);
    boolean sameSource = last != null && sameCall && last.source().equals(record.source());
    previous = null;
    out.clear();
    toRequestId.write(record, sameCall).uuid(record.requestId());
    toMessageResource.write(record, sameCall).escaped(record.resource());
    toCorrelationId.write(record, sameCall).uuid(record.requestId());
    toSequence.write(record, sameCall).number(record.sequence());
    endOfMetadata(record);
    resources(record);
    toTime.write(record, sameSource).number(record.timeMs());
    toFingerprint.write(record, sameCall).hex(after);
    out.raw("\"},\"prev_event\":{" + FINGERPRINT).hex(before).raw("\"},\"uid\":");
    uid(record.sequence() - 1);
    byte[] json = toEnd.write(record, sameSource && hasSameEnd(last, record)).toBytes();
    previous = record;
    return json;
  }

  /**
   * Compares all that the fragments read, except for the source and what {@link #hasSameEnd}
   * compares.
   */
  private static boolean isSameCall(CoveredFields one, CoveredFields other) {
    return one.decision() == other.decision()
        && one.operation().equals(other.operation())
        && one.principal().equals(other.principal())
        && one.node().equals(other.node())
        && one.reason().equals(other.reason());
  }

  private static boolean hasSameEnd(@Nullable CoveredFields one, CoveredFields other) {
    return one != null
        && one.raftIndex() == other.raftIndex()
        && one.raftTerm() == other.raftTerm()
        && one.version() == other.version()
        && one.details().equals(other.details());
  }

  private void toRequestId(CoveredFields record) {
    OperationNames.Names names = operations.of(record.operation());
    out.raw("{\"activity_id\":").number(names.activity().id());
    out.raw(",\"activity_name\":").string(names.activityName());
    out.raw(",\"actor\":{\"authorizations\":[{\"decision\":\"");
    out.raw(record.decision() == CoveredFields.DENIED ? "denied" : "allowed");
    out.raw("\"}],\"user\":{\"type\":\"Service\",\"type_id\":4,\"uid\":");
    out.string(record.principal()).raw("}}");
    out.raw(",\"api\":{\"operation\":").string(names.camelCase());
    out.raw(",\"request\":{\"uid\":\"");
  }

  private void toMessageResource(CoveredFields record) {
    out.raw("\"},\"response\":{");
    if (record.decision() == CoveredFields.ALLOWED) {
      out.raw("\"code\":0");
    } else {
      out.raw("\"error\":").string(record.reason());
    }
    out.raw("},\"service\":{\"name\":\"quorumkeep\"},\"version\":\"v1\"}");
    out.raw(",\"category_uid\":6,\"class_uid\":6003,\"dst_endpoint\":{\"hostname\":");
    out.string(record.node()).raw(",\"svc_name\":").string(cluster).raw("}");
    out.raw(",\"message\":\"").escaped(record.operation()).raw(" ");
  }

  private void toCorrelationId(CoveredFields record) {
    out.raw(
        switch (record.decision()) {
          case CoveredFields.ALLOWED -> ": allowed\"";
          case CoveredFields.DENIED -> ": denied\"";
          default -> ": rejected\"";
        });
    out.raw(",\"metadata\":{\"correlation_uid\":\"");
  }

  private void toSequence(CoveredFields record) {
    out.raw("\",\"event_code\":\"quorumkeep.")
        .escaped(operations.of(record.operation()).lowerCase());
    out.raw("\",\"product\":{\"name\":\"quorumkeep\",\"vendor_name\":\"quorumkeep\"}");
    out.raw(",\"sequence\":");
  }

  private void endOfMetadata(CoveredFields record) {
    String tenant = ResourceNames.namespaceOf(record.resource());
    if (!tenant.isEmpty()) {
      out.raw(",\"tenant_uid\":").string(tenant);
    }
    out.raw(",\"uid\":");
    uid(record.sequence());
    out.raw(",\"version\":\"1.8.0\"}");
  }

  private void resources(CoveredFields record) {
    out.raw(",\"resources\":[{\"type\":\"").raw(ResourceNames.typeOf(record.resource()));
    out.raw("\",\"uid\":").string(record.resource());
    if (record.version() > 0) {
      out.raw(",\"version\":\"").number(record.version()).quote();
    }
    out.raw("}]");
  }

  private void toTime(CoveredFields record) {
    boolean allowed = record.decision() == CoveredFields.ALLOWED;
    out.raw(",\"severity_id\":").number(severity(record.decision()));
    source(record.source());
    out.raw(allowed ? ",\"status\":\"Success\"" : ",\"status\":\"Failure\"");
    out.raw(",\"status_code\":").string(allowed ? "OK" : record.reason());
    out.raw(",\"status_id\":").number(allowed ? 1 : 2);
    out.raw(",\"time\":");
  }

  private static int severity(int decision) {
    return switch (decision) {
      case CoveredFields.ALLOWED -> INFORMATIONAL;
      case CoveredFields.DENIED -> MEDIUM;
      default -> LOW;
    };
  }

  private void source(String source) {
    SourceAddress address = SourceAddress.parse(source);
    if (address == null) {
      out.raw(",\"src_endpoint\":{\"name\":").string(source).raw("}");
    } else {
      out.raw(",\"src_endpoint\":{\"ip\":").string(address.ip());
      out.raw(",\"port\":").number(address.port()).raw("}");
    }
  }

  private void toFingerprint(CoveredFields record) {
    out.raw(",\"type_uid\":")
        .number(API_ACTIVITY + operations.of(record.operation()).activity().id());
    out.raw(",\"unmapped\":{\"attestation_list\":[{\"authority_uid\":").string(cluster);
    out.raw(",\"chain_uid\":").string(chain).raw("," + FINGERPRINT);
  }

  /** What the chain is over, as it was stored: a verifier rebuilds the canonical bytes from it. */
  private void toEnd(CoveredFields record) {
    out.raw("}}],\"quorumkeep\":{\"decision\":").number(record.decision());
    out.raw(",\"details\":[");
    String separator = "";
    for (CoveredFields.Detail detail : record.details()) {
      out.raw(separator).raw("{\"name\":").string(detail.name());
      out.raw(",\"value\":").string(detail.value()).raw("}");
      separator = ",";
    }
    out.raw("],\"node\":").string(record.node());
    out.raw(",\"operation\":").string(record.operation());
    out.raw(",\"raft_index\":").number(record.raftIndex());
    out.raw(",\"raft_term\":").number(record.raftTerm());
    out.raw(",\"reason\":").string(record.reason());
    out.raw(",\"source\":").string(record.source());
    out.raw(",\"version\":").number(record.version()).raw("}}}");
  }

  private void uid(long sequence) {
    out.raw(uidPrefix).number(sequence).quote();
  }

  /** A part that is often the same as in the previous record, and is then only copied. */
  private final class Fragment {
    private final Consumer<CoveredFields> writer;
    private byte[] bytes = {};

    Fragment(Consumer<CoveredFields> writer) {
      this.writer = writer;
    }

    JsonBytes write(CoveredFields record, boolean unchanged) {
      if (unchanged) {
        return out.raw(bytes);
      }
      int start = out.length();
      writer.accept(record);
      bytes = out.bytesFrom(start);
      return out;
    }
  }
}
