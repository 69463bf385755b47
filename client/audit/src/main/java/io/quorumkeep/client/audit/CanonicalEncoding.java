// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.audit;

import com.google.protobuf.Timestamp;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.Decision;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.UUID;

/**
 * The bytes of an audit record that the chain is over, format 1: every field in a fixed order,
 * integers big-endian, strings as their length in bytes (4 bytes) and UTF-8. Two different records
 * never have the same bytes.
 */
public final class CanonicalEncoding {
  private static final int FORMAT = 1;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private CanonicalEncoding() {}

  /**
   * Encodes {@code record}.
   *
   * @throws IllegalArgumentException if a field has a value that no record can have
   */
  public static byte[] encode(AuditRecord record) {
    CanonicalEncoding encoding = new CanonicalEncoding();
    encoding.out.write(FORMAT);
    encoding.number(record.getSequence());
    encoding.time(record.getTime());
    encoding.number(record.getRaftTerm());
    encoding.number(record.getRaftIndex());
    encoding.text("node", record.getNode());
    encoding.text("principal", record.getPrincipal());
    encoding.text("source", record.getSource());
    encoding.text("operation", record.getOperation());
    encoding.text("resource", record.getResource());
    encoding.shortNumber(record.getVersion());
    encoding.requestId(record.getRequestId());
    encoding.out.write(number(record.getDecision()));
    encoding.text("reason", record.getReason());
    encoding.shortNumber(record.getDetailsCount());
    for (AuditDetail detail : record.getDetailsList()) {
      encoding.text("detail", detail.getName());
      encoding.text("detail", detail.getValue());
    }
    return encoding.out.toByteArray();
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException if no record has these bytes
   */
  public static AuditRecord decode(byte[] canonical) {
    ByteBuffer in = ByteBuffer.wrap(canonical);
    AuditRecord.Builder record = AuditRecord.newBuilder();
    try {
      if (in.get() != FORMAT) {
        throw new IllegalArgumentException("this build does not support the record's format");
      }
      record
          .setSequence(in.getLong())
          .setTime(Times.timestamp(Instant.ofEpochMilli(in.getLong())))
          .setRaftTerm(in.getLong())
          .setRaftIndex(in.getLong())
          .setNode(readText(in))
          .setPrincipal(readText(in))
          .setSource(readText(in))
          .setOperation(readText(in))
          .setResource(readText(in))
          .setVersion(in.getInt())
          .setRequestId(new UUID(in.getLong(), in.getLong()).toString())
          .setDecisionValue(in.get())
          .setReason(readText(in));
      for (int left = in.getInt(); left > 0; left--) {
        record.addDetailsBuilder().setName(readText(in)).setValue(readText(in));
      }
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("the record is truncated", e);
    }
    if (!Arrays.equals(encode(record.build()), canonical)) {
      throw new IllegalArgumentException("the record is not in its canonical encoding");
    }
    return record.build();
  }

  private static String readText(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** The number of a decision, here and in the JSON form. */
  static int number(Decision decision) {
    return switch (decision) {
      case DECISION_ALLOWED -> 1;
      case DECISION_DENIED -> 2;
      case DECISION_REJECTED -> 3;
      case DECISION_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("the decision is not known");
    };
  }

  /**
   * Only whole milliseconds have a place in the encoding; more precision would escape the chain.
   */
  private void time(Timestamp time) {
    number(milliseconds(time));
  }

  static long milliseconds(Timestamp time) {
    Instant instant = Times.instant(time);
    if (!instant.equals(instant.truncatedTo(ChronoUnit.MILLIS))) {
      throw new IllegalArgumentException("the time is finer than milliseconds: " + instant);
    }
    return instant.toEpochMilli();
  }

  /** Only the canonical spelling, for the same reason. */
  private void requestId(String text) {
    UUID id = UUID.fromString(text);
    if (!id.toString().equals(text)) {
      throw new IllegalArgumentException("the request ID is not a UUID in canonical form: " + text);
    }
    number(id.getMostSignificantBits());
    number(id.getLeastSignificantBits());
  }

  /** A lone surrogate has no UTF-8; the usual encoder would write "?" for it, as for a real one. */
  private void text(String name, String text) {
    try {
      ByteBuffer bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
      shortNumber(bytes.remaining());
      out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException("the " + name + " is not valid Unicode", e);
    }
  }

  private void number(long value) {
    out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }

  private void shortNumber(int value) {
    out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
  }
}
