// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.audit;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.quorumkeep.audit.ActivityJson;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.Decision;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** Makes true audit trails, by a third writing-down of the format. */
public final class AuditTrails {
  private static final JsonMapper MAPPER = new JsonMapper();

  static final String CLUSTER = "0198f3c0-7f11-7d52-9c1e-1f0f3a5b7c9d";

  private AuditTrails() {}

  /** Records 1 to {@code count}, chained. */
  public static List<ClaimedRecord> trail(int count) {
    return chain(IntStream.rangeClosed(1, count).mapToObj(AuditTrails::record).toList());
  }

  /** A trail whose record 10 is a restore with these details, given as names and values. */
  public static List<ClaimedRecord> restoredTrail(int count, String... details) {
    List<AuditRecord> records =
        new ArrayList<>(IntStream.rangeClosed(1, count).mapToObj(AuditTrails::record).toList());
    AuditRecord.Builder restore = record(10).toBuilder().setOperation("RESTORE_BACKUP");
    for (int i = 0; i < details.length; i += 2) {
      restore.addDetails(detail(details[i], details[i + 1]));
    }
    records.set(9, restore.build());
    return chain(records);
  }

  /** A trail of the same length with another history. */
  public static List<ClaimedRecord> forgedTrail(int count) {
    return chain(
        IntStream.rangeClosed(1, count)
            .mapToObj(i -> record(i).toBuilder().setNode("node-of-another-past").build())
            .toList());
  }

  /** A chain of {@code records}, which are numbered from 1. */
  static List<ClaimedRecord> chain(List<AuditRecord> records) {
    List<ClaimedRecord> trail = new ArrayList<>();
    byte[] head = new byte[32];
    for (AuditRecord record : records) {
      byte[] canonical = canonical(record);
      byte[] next = sha256(head, sha256(canonical));
      trail.add(
          new ClaimedRecord(
              record.toBuilder()
                  .setCanonical(ByteString.copyFrom(canonical))
                  .setChainHead(ByteString.copyFrom(next))
                  .build(),
              ByteString.copyFrom(head)));
      head = next;
    }
    return trail;
  }

  /** The JSON form of a record, as a node writes it. */
  public static ObjectNode json(ClaimedRecord chained) {
    byte[] json =
        new ActivityJson(CLUSTER, 0)
            .write(
                DerivedFields.covered(chained.record()),
                chained.previousHead().toByteArray(),
                chained.record().getChainHead().toByteArray());
    return read(new String(json, StandardCharsets.UTF_8));
  }

  static ObjectNode read(String json) {
    try {
      return (ObjectNode) MAPPER.readTree(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Lines of JSON, as a file has them. */
  public static String ndjson(List<ClaimedRecord> trail) {
    StringBuilder text = new StringBuilder();
    for (ClaimedRecord record : trail) {
      text.append(write(json(record))).append('\n');
    }
    return text.toString();
  }

  /** What the verifier finds first, as the command line has it read and verify. */
  static Optional<ChainBreak> firstBreak(List<String> lines) {
    AuditChainVerifier verifier = new AuditChainVerifier();
    JsonAuditRecords records = new JsonAuditRecords();
    for (String line : lines) {
      try {
        Optional<ChainBreak> broken =
            verifier.accept(records.read(line.getBytes(StandardCharsets.UTF_8)));
        if (broken.isPresent()) {
          return broken;
        }
      } catch (MalformedRecordException e) {
        return Optional.of(
            new ChainBreak(verifier.summary().lastSequence() + 1, String.valueOf(e.getMessage())));
      }
    }
    return Optional.empty();
  }

  static String write(ObjectNode node) {
    try {
      return MAPPER.writeValueAsString(node);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static AuditRecord record(int i) {
    boolean denied = i % 3 == 0;
    AuditRecord.Builder record =
        AuditRecord.newBuilder()
            .setSequence(i)
            .setTime(Times.timestamp(Instant.ofEpochMilli(1_772_366_400_000L + i)))
            .setRaftTerm(2)
            .setRaftIndex(100 + i)
            .setNode("node-" + i % 3)
            .setPrincipal("spiffe://example.org/app/payments")
            .setSource("127.0.0.1:" + (50_000 + i))
            .setOperation(i % 2 == 0 ? "RETRIEVE_KEY" : "ROTATE_KEY")
            .setResource("namespaces/pay/keys/card-ü")
            .setVersion(i % 5)
            .setRequestId(new UUID(0x0123_4567_89ab_4cdeL, i).toString())
            .setDecision(denied ? Decision.DECISION_DENIED : Decision.DECISION_ALLOWED)
            .setReason(denied ? "NO_GRANT" : "");
    if (i % 4 == 0) {
      record.addDetails(detail("algorithm", "AES_256")).addDetails(detail("label", "a=b"));
    }
    return record.build();
  }

  /** The chain head after a record, in hexadecimal. */
  public static String head(ClaimedRecord record) {
    return HexFormat.of().formatHex(record.record().getChainHead().toByteArray());
  }

  static AuditDetail detail(String name, String value) {
    return AuditDetail.newBuilder().setName(name).setValue(value).build();
  }

  private static byte[] canonical(AuditRecord record) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(1);
      out.writeLong(record.getSequence());
      out.writeLong(Times.instant(record.getTime()).toEpochMilli());
      out.writeLong(record.getRaftTerm());
      out.writeLong(record.getRaftIndex());
      for (String text :
          List.of(
              record.getNode(),
              record.getPrincipal(),
              record.getSource(),
              record.getOperation(),
              record.getResource())) {
        string(out, text);
      }
      out.writeInt(record.getVersion());
      UUID id = UUID.fromString(record.getRequestId());
      out.writeLong(id.getMostSignificantBits());
      out.writeLong(id.getLeastSignificantBits());
      out.writeByte(record.getDecisionValue());
      string(out, record.getReason());
      out.writeInt(record.getDetailsCount());
      for (AuditDetail detail : record.getDetailsList()) {
        string(out, detail.getName());
        string(out, detail.getValue());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void string(DataOutputStream out, String text) throws IOException {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(utf8.length);
    out.write(utf8);
  }

  private static byte[] sha256(byte[]... parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (byte[] part : parts) {
        digest.update(part);
      }
      return digest.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
