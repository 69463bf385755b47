// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.envelope.Envelope;
import jakarta.persistence.PersistenceException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the values of one {@link Encrypted} attribute. A stored value is {@link #PREFIX} and a
 * ciphertext, which is in base64 in a text column.
 */
final class AttributeCipher implements StoredValues {
  static final String PREFIX = "quorumkeep:";

  private static final byte[] PREFIX_BYTES = PREFIX.getBytes(US_ASCII);

  private final String attribute;
  private final Declaration declared;
  private final Supplier<Envelopes> envelopes;
  private final List<ColumnKey> keys;
  private volatile @Nullable ValueCodec codec;
  private volatile boolean isConverted;

  /**
   * What the annotation and the properties say.
   *
   * @param bindings the one that is written, and perhaps one that is only read
   */
  record Declaration(
      List<String> bindings,
      String key,
      boolean isSearchable,
      boolean isBinary,
      Plaintext plaintext,
      boolean readsRandomized) {}

  /** The steps of a migration. Instances that are one step apart can run side by side. */
  enum Plaintext {
    RESTORED,
    WRITTEN,
    READ,
    REFUSED
  }

  /**
   * A decoded value, and the form that it had.
   *
   * @param key that of its binding; null for plaintext
   * @param generation null unless it was encrypted deterministically
   */
  private record Opened(Object value, @Nullable ColumnKey key, @Nullable Generation generation) {
    @Override
    public String toString() {
      return "a decrypted value";
    }
  }

  AttributeCipher(String attribute, Declaration declared, Supplier<Envelopes> envelopes) {
    this.attribute = attribute;
    this.declared = declared;
    this.envelopes = envelopes;
    this.keys = declared.bindings().stream().map(each -> new ColumnKey(each, envelopes)).toList();
  }

  String attribute() {
    return attribute;
  }

  Declaration declared() {
    return declared;
  }

  String binding() {
    return key().binding();
  }

  ColumnKey key() {
    return keys.get(0);
  }

  /** A column that is no longer searchable may still have values under them. */
  List<ColumnKey> keys() {
    return keys;
  }

  boolean isSearchable() {
    return declared.isSearchable();
  }

  boolean allowsLookups() {
    return isSearchable() && !declared.readsRandomized();
  }

  /** Whether equal values are stored as equal bytes, except while the column key is replaced. */
  boolean isComparable() {
    return allowsLookups() && !readsPlaintext() && keys.size() == 1;
  }

  boolean readsPlaintext() {
    return declared.plaintext() != Plaintext.REFUSED;
  }

  boolean writesPlaintext() {
    return readsPlaintext() && declared.plaintext() != Plaintext.READ;
  }

  /** Hibernate resolves the Java type after it has applied the annotation. */
  void setCodec(ValueCodec codec) {
    this.codec = codec;
  }

  void setConverted(boolean isConverted) {
    this.isConverted = isConverted;
  }

  /** Whether the attribute also has a {@code @Convert}. */
  boolean isConverted() {
    return isConverted;
  }

  boolean hasCodec() {
    return codec != null;
  }

  ValueCodec codec() {
    return Objects.requireNonNull(codec, "Hibernate has not started yet");
  }

  PersistenceException refusal(String problem, String advice) {
    return MappingCheck.refusal(attribute, problem, advice);
  }

  @Override
  public Envelopes envelopes() {
    return envelopes.get();
  }

  @Override
  public byte[] associatedData() {
    return binding().getBytes(UTF_8);
  }

  @Override
  public boolean isBinary() {
    return declared.isBinary();
  }

  @Override
  public boolean isAlike(@Nullable StoredValues other) {
    return other instanceof AttributeCipher cipher && declared.equals(cipher.declared);
  }

  byte[] toStored(Object value, KeyView view) throws SQLException {
    byte[] text = codec().encode(value);
    try {
      // Plaintext that begins with the prefix would be read as a ciphertext.
      if (writesPlaintext() && !isEncrypted(text)) {
        return text.clone();
      }
      if (!isSearchable()) {
        return withPrefix(envelopes().writer().encrypt(text, associatedData()));
      }
      Generation generation = view.toWrite(this);
      return encryptAndWipe(
          key(), generation, generation.isLegacy() ? text : codec().canonical(value));
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }

  /** Hibernate caches SQL, so a lookup has a parameter for each form that it may need. */
  int maxForms(KeyTables tables) {
    return keys.stream()
            .mapToInt(key -> 1 + (tables.mayBeLegacy(key) ? codec().maxSpellings() : 1))
            .sum()
        + (readsPlaintext() ? codec().maxSpellings() : 0);
  }

  boolean hasOneForm(KeyView view) throws SQLException {
    return isComparable() && view.live(key()).size() <= 1;
  }

  /** Everything that the column may store for a value. The form that is written comes first. */
  List<byte[]> formsOf(Object value, KeyView view) throws SQLException {
    view.requireFindable(this);
    List<byte[]> forms = new ArrayList<>();
    for (ColumnKey key : keys) {
      for (Generation generation : view.live(key)) {
        for (byte[] text :
            generation.isLegacy() ? codec().spellings(value) : List.of(codec().canonical(value))) {
          forms.add(encryptAndWipe(key, generation, text));
        }
      }
    }
    if (readsPlaintext()) {
      forms.addAll(
          writesPlaintext() ? 0 : forms.size(),
          codec().spellings(value).stream().filter(text -> !isEncrypted(text)).toList());
    }
    // A column without a key has no values, and no value is the bare prefix.
    return forms.isEmpty() ? List.of(PREFIX_BYTES.clone()) : forms;
  }

  private byte[] encryptAndWipe(ColumnKey key, Generation generation, byte[] text) {
    try {
      return withPrefix(key.encrypt(generation, text));
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }

  private byte[] withPrefix(byte[] ciphertext) {
    byte[] body = isBinary() ? ciphertext : Base64.getEncoder().encode(ciphertext);
    return ByteBuffer.allocate(PREFIX_BYTES.length + body.length)
        .put(PREFIX_BYTES)
        .put(body)
        .array();
  }

  /** Reads the key table only if no generation in memory opens the value. */
  Object fromStored(byte[] stored, Sql.Work<KeyView> database) throws SQLException {
    return open(stored, database, /* usesMemory= */ true).value();
  }

  private Opened open(byte[] stored, Sql.Work<KeyView> database, boolean usesMemory)
      throws SQLException {
    if (!isEncrypted(stored)) {
      if (!readsPlaintext()) {
        throw refusal(
            "has a value that is not encrypted",
            "Migrate it with quorumkeep.jpa.read-plaintext="
                + binding()
                + ", as in docs/guides/encrypted-columns.md");
      }
      return new Opened(codec().decodeAndWipe(stored.clone()), null, null);
    }
    byte[] ciphertext = ciphertextIn(stored);
    String id = Generation.idOf(ciphertext);
    if (id == null) {
      return openEnvelope(ciphertext);
    }
    Opened opened = usesMemory ? openWithKnown(ciphertext, id) : null;
    if (opened != null) {
      return opened;
    }
    for (var each : generations(id, database.run()).entrySet()) {
      opened = openWith(each.getKey(), each.getValue(), ciphertext);
      if (opened != null) {
        each.getKey().remember(each.getValue());
        return opened;
      }
    }
    throw refusal("has a value that was changed, or is from another column", "Restore its row");
  }

  private Opened openEnvelope(byte[] envelope) {
    for (int i = 0; ; i++) {
      ColumnKey key = keys.get(i);
      try {
        return new Opened(
            codec().decodeAndWipe(envelopes().decrypt(envelope, key.binding().getBytes(UTF_8))),
            key,
            null);
      } catch (QuorumkeepException.InvalidRequest e) {
        if (i == keys.size() - 1) {
          throw e;
        }
      }
    }
  }

  private @Nullable Opened openWithKnown(byte[] ciphertext, String id) {
    try {
      for (ColumnKey key : keys) {
        Generation known = key.known(id);
        Opened opened = known == null ? null : openWith(key, known, ciphertext);
        if (opened != null) {
          return opened;
        }
      }
    } catch (QuorumkeepException e) {
      // After a refusal, the table may have the generation under a later version.
      if (!Envelopes.isRefusal(e)) {
        throw e;
      }
    }
    return null;
  }

  private @Nullable Opened openWith(ColumnKey key, Generation generation, byte[] ciphertext) {
    byte[] text = key.decrypt(generation, ciphertext);
    if (text == null) {
      return null;
    }
    Object value = codec().decodeAndWipe(text);
    return new Opened(
        generation.isLegacy() ? value : codec().fromCanonical(value), key, generation);
  }

  /** Never empty. Each binding can have a legacy generation. */
  private Map<ColumnKey, Generation> generations(String id, KeyView view) throws SQLException {
    Map<ColumnKey, Generation> found = new LinkedHashMap<>();
    for (ColumnKey key : keys) {
      Generation generation = view.find(key, id);
      if (generation != null) {
        found.put(key, generation);
      }
    }
    if (found.isEmpty()) {
      throw refusal(
          "has a value of the generation "
              + id
              + ", but quorumkeep_column_key has no key for "
              + binding()
              + " that opens it",
          "Restore that row. After a rename, set binding or readBinding to the former name");
    }
    return found;
  }

  static boolean isEncrypted(byte[] stored) {
    int length = PREFIX_BYTES.length;
    return stored.length >= length && Arrays.equals(stored, 0, length, PREFIX_BYTES, 0, length);
  }

  private byte[] ciphertextIn(byte[] stored) {
    int end = stored.length;
    // A char(n) column pads with spaces.
    while (!isBinary() && stored[end - 1] == ' ') {
      end--;
    }
    byte[] body = Arrays.copyOfRange(stored, PREFIX_BYTES.length, end);
    try {
      return isBinary() ? body : Base64.getDecoder().decode(body);
    } catch (IllegalArgumentException e) {
      throw refusal("has a ciphertext that is not base64", "Restore its row");
    }
  }

  /** Null unless the value is encrypted deterministically. */
  @Nullable String generationOf(byte[] stored) {
    return isEncrypted(stored) ? Generation.idOf(ciphertextIn(stored)) : null;
  }

  @Override
  public byte @Nullable [] envelopeIn(byte[] stored) {
    return isEncrypted(stored) && generationOf(stored) == null ? ciphertextIn(stored) : null;
  }

  @Override
  public @Nullable String versionOf(byte[] stored, KeyView view) throws SQLException {
    String id = generationOf(stored);
    if (id != null) {
      return generations(id, view).values().iterator().next().version();
    }
    return isEncrypted(stored) ? Envelope.keyVersion(ciphertextIn(stored)) : null;
  }

  @Override
  public boolean verify(byte[] stored, KeyView view) throws SQLException {
    Opened opened = open(stored, () -> view, /* usesMemory= */ false);
    if (opened.key() == null || writesPlaintext()) {
      return opened.key() == null && writesPlaintext();
    }
    Generation generation = opened.generation();
    return key().equals(opened.key())
        && isSearchable() == (generation != null)
        && (generation == null || view.live(key()).indexOf(generation) == 0);
  }

  @Override
  public byte[] rewrite(byte[] stored, KeyView view) throws SQLException {
    return toStored(fromStored(stored, () -> view), view);
  }
}
