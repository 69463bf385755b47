// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.find.IndexTerm;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.VersionAttribute;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The index of labels, owners and attributes: rows of {@link Table#CLUSTER} without a value. It
 * lists keys by name for {@code ListKeys}, and versions by age for {@code FindVersions}. Its rows
 * sort after those that every entry writes, so compacting those does not rewrite it.
 */
public final class KeyIndex {
  private static final byte BY_NAME = RowKind.INDEX_BY_NAME.prefix();
  private static final byte BY_AGE = RowKind.INDEX_BY_AGE.prefix();
  private static final byte BACKFILL = RowKind.INDEX_BACKFILL.prefix();

  /** A zero byte and the number of a version end every row. */
  private static final int VERSION_BYTES = 1 + Integer.BYTES;

  private KeyIndex() {}

  /**
   * What a row points to.
   *
   * @param createdMs when the version was created; 0 in the order of names
   * @param version 0 for a label or an owner
   */
  public record Entry(long createdMs, String key, int version) {}

  /** The row with the next key that is older than the index; an empty value if none is left. */
  public static byte[] backfill() {
    return new byte[] {BACKFILL};
  }

  /** Whether the labels and owners of all keys are indexed. Attributes always are. */
  public static boolean isComplete(RowReader rows) {
    byte[] next = rows.get(Table.CLUSTER, backfill());
    return next != null && next.length == 0;
  }

  public static List<byte[]> rowsOf(Key key) {
    List<IndexTerm> terms = new ArrayList<>();
    key.labels().forEach(label -> terms.add(IndexTerm.label(label.name(), label.value())));
    if (!key.attributes().owner().isEmpty()) {
      terms.add(IndexTerm.owner(key.attributes().owner()));
    }
    return terms.stream().map(term -> byName(key.name(), term, 0)).toList();
  }

  /** A destroyed version keeps only the rows of its Names, which it has until they are taken. */
  public static List<byte[]> rowsOf(KeyName key, KeyVersion version) {
    boolean isLive = version.state() != KeyState.DESTROYED;
    Entry entry = new Entry(version.createdAt().toEpochMilli(), key.key(), version.number());
    List<byte[]> rows = new ArrayList<>();
    for (VersionAttribute attribute : version.attributes()) {
      IndexTerm term = IndexTerm.attribute(attribute.name(), attribute.value());
      if (isLive || attribute.isName()) {
        rows.add(byName(key, term, version.number()));
      }
      if (isLive && !attribute.isName()) {
        rows.add(byAge(key.namespace(), term, entry));
      }
    }
    if (isLive && !version.attributes().isEmpty()) {
      rows.add(byAge(key.namespace(), IndexTerm.ANY_ATTRIBUTE, entry));
    }
    return rows;
  }

  /** Where the rows of a term begin whose key IDs begin with {@code text}. */
  public static byte[] byName(String namespace, IndexTerm term, String text) {
    byte[] id = text.getBytes(StandardCharsets.ISO_8859_1);
    return begin(BY_NAME, namespace, term, id.length).put(id).array();
  }

  private static byte[] byName(KeyName key, IndexTerm term, int version) {
    return end(
        begin(BY_NAME, key.namespace(), term, key.key().length() + VERSION_BYTES),
        key.key(),
        version);
  }

  /** Where the rows of a term begin, the newest version first. */
  public static byte[] byAge(String namespace, IndexTerm term) {
    return begin(BY_AGE, namespace, term, 0).array();
  }

  public static byte[] byAge(String namespace, IndexTerm term, Entry entry) {
    int rest = Long.BYTES + entry.key().length() + VERSION_BYTES;
    return end(
        begin(BY_AGE, namespace, term, rest).putLong(~entry.createdMs()),
        entry.key(),
        ~entry.version());
  }

  /** Reads a row. {@code termBytes} is the length of what all rows of its term begin with. */
  public static Entry entry(byte[] row, int termBytes) {
    ByteBuffer in = ByteBuffer.wrap(row).position(termBytes);
    boolean byAge = row[0] == BY_AGE;
    long created = byAge ? ~in.getLong() : 0;
    String key =
        new String(row, in.position(), in.remaining() - VERSION_BYTES, StandardCharsets.ISO_8859_1);
    int version = in.getInt(row.length - Integer.BYTES);
    return new Entry(created, key, byAge ? ~version : version);
  }

  /** The first row that begins with {@code prefix}, or null. */
  public static byte @Nullable [] first(RowReader rows, byte[] prefix) {
    List<byte[]> found = new ArrayList<>(1);
    rows.scan(Table.CLUSTER, prefix, (row, nothing) -> !found.add(row));
    return found.isEmpty() || !RowKeys.startsWith(found.get(0), prefix) ? null : found.get(0);
  }

  private static ByteBuffer begin(byte order, String namespace, IndexTerm term, int rest) {
    byte[] field = (namespace + '\0' + term.field() + '\0').getBytes(StandardCharsets.UTF_8);
    byte[] value = term.value().getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(1 + field.length + Short.BYTES + value.length + rest)
        .put(order)
        .put(field)
        .putShort((short) value.length)
        .put(value);
  }

  @SuppressWarnings("ByteBufferBackingArray") // begin allocates it
  private static byte[] end(ByteBuffer row, String key, int version) {
    return row.put(key.getBytes(StandardCharsets.ISO_8859_1)).put((byte) 0).putInt(version).array();
  }
}
