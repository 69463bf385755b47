// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Decodes TTLV. It checks all lengths, the depth and the count before it allocates anything. */
public final class TtlvDecoder {
  public static final int MAX_ITEMS = 4_096;
  public static final int MAX_DEPTH = 16;

  private final ByteBuffer in;

  private TtlvDecoder(ByteBuffer in) {
    this.in = in;
  }

  /**
   * Decodes exactly one item, and copies its values.
   *
   * @throws KmipException if the bytes are anything else
   */
  public static Ttlv decode(ByteBuffer bytes) {
    TtlvDecoder decoder = new TtlvDecoder(bytes.slice());
    int end = decoder.in.limit();
    decoder.check(0, end, 1, 0);
    if (end == 0 || decoder.endOf(0) != end) {
      throw malformed("expected exactly one item");
    }
    return decoder.build(0);
  }

  /** Checks the items between two offsets, and returns their count together with those before. */
  private int check(int from, int to, int depth, int before) {
    int count = before;
    for (int at = from; at < to; at = (int) endOf(at)) {
      if (++count > MAX_ITEMS || depth > MAX_DEPTH) {
        throw malformed("at most " + MAX_ITEMS + " items in " + MAX_DEPTH + " levels are allowed");
      }
      if (to - at < Ttlv.HEADER_BYTES || endOf(at) > to) {
        throw malformed("the item at byte " + at + " is longer than what contains it");
      }
      Ttlv.Type type = typeAt(at);
      int start = at + Ttlv.HEADER_BYTES;
      if (!type.allows(lengthAt(at))
          || (type == Ttlv.Type.BOOLEAN && in.getLong(start) >>> 1 != 0)) {
        throw malformed("the item at byte " + at + " is not a valid " + type);
      }
      if (type == Ttlv.Type.STRUCTURE) {
        count = check(start, (int) endOf(at), depth + 1, count);
      }
    }
    return count;
  }

  private Ttlv build(int at) {
    int tag = in.getInt(at) >>> Byte.SIZE;
    Ttlv.Type type = typeAt(at);
    int start = at + Ttlv.HEADER_BYTES;
    if (type != Ttlv.Type.STRUCTURE) {
      byte[] value = new byte[(int) lengthAt(at)];
      in.get(start, value);
      return Ttlv.of(tag, type, value);
    }
    List<Ttlv> items = new ArrayList<>();
    for (int next = start; next < endOf(at); next = (int) endOf(next)) {
      items.add(build(next));
    }
    return Ttlv.structure(tag, items);
  }

  private Ttlv.Type typeAt(int at) {
    int number = Byte.toUnsignedInt((byte) in.getInt(at));
    if (number < 1 || number > Ttlv.Type.ALL.size()) {
      throw malformed("the item at byte " + at + " has an unknown type");
    }
    return Ttlv.Type.ALL.get(number - 1);
  }

  private long lengthAt(int at) {
    return Integer.toUnsignedLong(in.getInt(at + Integer.BYTES));
  }

  private long endOf(int at) {
    return at + Ttlv.HEADER_BYTES + lengthAt(at) + Ttlv.padding(lengthAt(at));
  }

  private static KmipException malformed(String why) {
    return ResultReason.INVALID_MESSAGE.because("malformed TTLV: " + why);
  }
}
