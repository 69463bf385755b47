// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.audit;

import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.RequestId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The records of one log entry in few bytes. Most of them differ in little more than their request
 * ids: so what they share stands there once, and so does each text.
 *
 * <p>The form, where {@code var} is an integer in as many bytes as it needs: var number of records,
 * var time, var term, var index, and for each record: text node, text principal, text source, text
 * operation, text resource, var version, 16 bytes request id, u8 decision, text reason, var number
 * of details and for each text name, text value. A {@code text} is var 0, var length and UTF-8
 * where it comes for the first time. After that it is its number, from 1 in the order of coming.
 *
 * <p>The chain is not over these bytes, but over those of {@link AuditRecordEncoding}.
 */
public final class AuditRecordBlock {
  private static final int USUAL_RECORD_BYTES = 64;
  private static final int LEAST_RECORD_BYTES = 25;

  private AuditRecordBlock() {}

  /**
   * Encodes records.
   *
   * @param records one after the other, at least one, and all of one log entry
   */
  public static byte[] encode(List<AuditRecord> records) {
    AuditRecord first = records.get(0);
    ByteWriter out = new ByteWriter(records.size() * USUAL_RECORD_BYTES);
    out.varint(records.size());
    out.varint(first.timeMs());
    out.varint(first.raftTerm());
    out.varint(first.raftIndex());
    Texts texts = new Texts(out);
    for (AuditRecord record : records) {
      if (record.raftIndex() != first.raftIndex() || record.timeMs() != first.timeMs()) {
        throw new IllegalArgumentException("a block has the records of one log entry");
      }
      texts.write(record.node());
      texts.write(record.principal());
      texts.write(record.source());
      texts.write(record.operation());
      texts.write(record.resource());
      out.varint(record.version());
      out.u64(record.requestId().high());
      out.u64(record.requestId().low());
      out.u8(record.decision().number());
      texts.write(record.reason());
      out.varint(record.details().size());
      for (AuditRecord.Detail detail : record.details()) {
        texts.write(detail.name());
        texts.write(detail.value());
      }
    }
    return out.toBytes();
  }

  /**
   * Reads records back.
   *
   * @param from where they begin
   * @param firstSequence of the first record
   * @throws CorruptLogException if the bytes are not exactly that
   */
  public static List<AuditRecord> decode(byte[] bytes, int from, long firstSequence) {
    ByteReader in = new ByteReader(bytes, from);
    int count = in.smallVarint();
    if (count == 0 || count > in.remaining() / LEAST_RECORD_BYTES) {
      throw new CorruptLogException("audit row " + firstSequence + " claims " + count + " records");
    }
    long timeMs = in.varint();
    long term = in.varint();
    long index = in.varint();
    List<String> texts = new ArrayList<>();
    List<AuditRecord> records = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      records.add(
          new AuditRecord(
              firstSequence + i,
              timeMs,
              term,
              index,
              text(in, texts),
              text(in, texts),
              text(in, texts),
              text(in, texts),
              text(in, texts),
              in.smallVarint(),
              new RequestId(in.u64(), in.u64()),
              AuditRecordEncoding.decision(in.u8()),
              text(in, texts),
              details(in, texts)));
    }
    in.end();
    return records;
  }

  private static String text(ByteReader in, List<String> known) {
    int number = in.smallVarint();
    if (number == 0) {
      known.add(in.shortStr());
      return known.get(known.size() - 1);
    }
    if (number > known.size()) {
      throw new CorruptLogException("audit record refers to a missing string");
    }
    return known.get(number - 1);
  }

  private static List<AuditRecord.Detail> details(ByteReader in, List<String> texts) {
    int count = AuditRecordEncoding.checkedDetails(in.smallVarint(), in);
    if (count == 0) {
      return List.of();
    }
    List<AuditRecord.Detail> details = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      details.add(new AuditRecord.Detail(text(in, texts), text(in, texts)));
    }
    return List.copyOf(details);
  }

  /** Writes each text once, and its number from then on. */
  private static final class Texts {
    private final ByteWriter out;
    private final Map<String, Integer> numbers = new LinkedHashMap<>();

    Texts(ByteWriter out) {
      this.out = out;
    }

    void write(String text) {
      Integer number = numbers.putIfAbsent(text, numbers.size() + 1);
      if (number == null) {
        out.varint(0);
        out.shortStr(text);
      } else {
        out.varint(number);
      }
    }
  }
}
