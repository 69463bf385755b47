// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.envelope;

import io.quorumkeep.client.EncryptedData;
import io.quorumkeep.client.QuorumkeepException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Encrypts and decrypts locally, with data keys that one key of the cluster protects.
 *
 * <pre>{@code
 * Envelope cards = client.envelope("pay/card");
 * byte[] stored = cards.encrypt(number, rowId);
 * byte[] again = cards.decrypt(stored, rowId);
 * }</pre>
 *
 * <p>The client caches data keys under a lease from the cluster. It drops them within a second of a
 * suspension, a revocation or a narrowed grant, or at the end of the lease if it reaches no node.
 * Encrypting needs the permission {@code GENERATE_DATA_KEY}, and decrypting {@code DECRYPT}.
 *
 * <p>An envelope is immutable, thread-safe and cheap to create, and has nothing to close. Threads
 * that need the same data key share one call. Failures are {@link QuorumkeepException}s.
 */
public final class Envelope {
  private static final Duration DEFAULT_MAX_AGE = Duration.ofHours(1);
  private static final Duration SHORTEST_AGE = Duration.ofSeconds(1);
  private static final Duration LONGEST_AGE = Duration.ofHours(24);

  /** Keeps the chance that two messages of a data key have the same salt below 2^-64. */
  private static final long MAX_MESSAGES = 1L << 32;

  private static final long DEFAULT_MAX_BYTES = 1L << 50;
  private static final int MAX_CONTEXT_BYTES = 2_048;

  private final DataKeyCache cache;
  private final DataKeySource source;
  private final Slot slot;

  private Envelope(DataKeyCache cache, DataKeySource source, Slot slot) {
    this.cache = cache;
    this.source = source;
    this.slot = slot;
  }

  static Envelope of(DataKeyCache cache, DataKeySource source, String key) {
    ByteBuffer none = ByteBuffer.allocate(0);
    return new Envelope(
        cache,
        source,
        new Slot(key, none, DEFAULT_MAX_AGE, LONGEST_AGE, MAX_MESSAGES, DEFAULT_MAX_BYTES, null));
  }

  /**
   * Binds the data keys to a context of up to 2,048 bytes, such as {@code tenant=acme}. The cluster
   * checks it against grants that require associated data. Decryption needs the same context.
   */
  public Envelope withKeyContext(byte[] context) {
    require(context.length <= MAX_CONTEXT_BYTES, "a key context must be at most 2,048 bytes");
    return with(ByteBuffer.wrap(context.clone()), slot.maxMessages(), slot.maxBytes());
  }

  /**
   * How long a data key is used, 1 second to 24 hours, and the lease to ask for. By default a data
   * key encrypts for 24 hours, under leases of 1 hour. The cluster may grant shorter leases.
   */
  public Envelope withMaxAge(Duration age) {
    require(
        age.compareTo(SHORTEST_AGE) >= 0 && age.compareTo(LONGEST_AGE) <= 0,
        "the maximum age of a data key must be 1 second to 24 hours");
    return new Envelope(
        cache,
        source,
        new Slot(slot.key(), slot.context(), age, age, slot.maxMessages(), slot.maxBytes(), null));
  }

  /** How many messages one data key encrypts, up to the default of 2^32. */
  public Envelope withMaxMessages(long messages) {
    require(messages > 0 && messages <= MAX_MESSAGES, "a data key must encrypt 1 to 2^32 messages");
    return with(slot.context(), messages, slot.maxBytes());
  }

  /** How many bytes one data key encrypts; by default 2^50. A longer message is refused. */
  public Envelope withMaxBytes(long bytes) {
    require(bytes > 0, "a data key must encrypt at least one byte");
    return with(slot.context(), slot.maxMessages(), bytes);
  }

  private Envelope with(ByteBuffer context, long messages, long bytes) {
    return new Envelope(
        cache,
        source,
        new Slot(slot.key(), context, slot.maxAge(), slot.maxLife(), messages, bytes, null));
  }

  /**
   * Encrypts a message.
   *
   * @param associatedData must be the same to decrypt, such as the ID of the row; may be empty. It
   *     is not stored, and not sent to the cluster
   */
  public byte[] encrypt(byte[] plaintext, byte[] associatedData) {
    require(plaintext.length <= slot.maxBytes(), "the message is longer than withMaxBytes allows");
    try (CachedKey.Copy key = cache.take(slot, plaintext.length, source)) {
      return EnvelopeFormat.encrypt(key.material(), key.encrypted(), plaintext, associatedData);
    }
  }

  /** Decrypts a message. If anything was changed, it fails with the reason INPUT_REFUSED. */
  public byte[] decrypt(byte[] ciphertext, byte[] associatedData) {
    return decrypt(slotOf(ciphertext), ciphertext, associatedData);
  }

  private byte[] decrypt(Slot place, byte[] ciphertext, byte[] associatedData) {
    try (CachedKey.Copy key = cache.take(place, 0, source)) {
      return EnvelopeFormat.decrypt(key.material(), ciphertext, associatedData);
    }
  }

  /**
   * Decrypts many messages, and loads up to 256 of their data keys per call. It fails if one does.
   * The client's deadline limits each wait for data keys, not the whole list.
   *
   * @return the plaintexts, in the order of the messages
   */
  public List<byte[]> decryptAll(List<EncryptedData> messages) {
    return decryptEach(messages, (message, plaintext) -> plaintext);
  }

  /**
   * Encrypts messages again, under the key version that is current when this method is called.
   *
   * @return the new ciphertexts, in the order of the messages
   */
  public List<byte[]> reEncryptAll(List<EncryptedData> messages) {
    refresh();
    return decryptEach(
        messages,
        (message, plaintext) -> {
          try {
            return encrypt(plaintext, message.context());
          } finally {
            Arrays.fill(plaintext, (byte) 0);
          }
        });
  }

  private List<byte[]> decryptEach(
      List<EncryptedData> messages, BiFunction<EncryptedData, byte[], byte[]> then) {
    List<EncryptedData> all = List.copyOf(messages);
    Map<Slot, List<Integer>> positions = new LinkedHashMap<>();
    for (int i = 0; i < all.size(); i++) {
      positions.computeIfAbsent(slotOf(all.get(i).ciphertext()), key -> new ArrayList<>()).add(i);
    }
    List<Slot> slots = List.copyOf(positions.keySet());
    byte[][] results = new byte[all.size()][];
    for (int from = 0; from < slots.size(); from += cache.batchSize()) {
      List<Slot> batch = slots.subList(from, Math.min(slots.size(), from + cache.batchSize()));
      cache.preload(batch, source, source.deadline());
      for (Slot place : batch) {
        for (int i : positions.getOrDefault(place, List.of())) {
          EncryptedData message = all.get(i);
          results[i] = then.apply(message, decrypt(place, message.ciphertext(), message.context()));
        }
      }
    }
    return List.of(results);
  }

  /**
   * Makes this client encrypt under the current key version from now on, at the cost of one call.
   * Without it, the client follows a rotation within a second.
   *
   * @return the name of that version
   */
  public String refresh() {
    return cache.refresh(slot, source).name();
  }

  /** The full name of the key, such as namespaces/pay/keys/card. */
  public String key() {
    return slot.key();
  }

  /** How many data keys of this key the client holds now. */
  public int cachedKeys() {
    return cache.size(slot.key());
  }

  /** Whether the bytes are laid out like an envelope. Only decryption authenticates them. */
  public static boolean isEnvelope(byte[] bytes) {
    return EnvelopeFormat.isEnvelope(bytes);
  }

  /** The key version in an envelope's header, such as namespaces/pay/keys/card/versions/2. */
  public static String keyVersion(byte[] ciphertext) {
    return EnvelopeFormat.requireVersion(EnvelopeFormat.encryptedKey(ciphertext)).name();
  }

  private Slot slotOf(byte[] ciphertext) {
    byte[] encryptedKey = EnvelopeFormat.encryptedKey(ciphertext);
    String key = EnvelopeFormat.requireVersion(encryptedKey).key();
    if (!key.equals(slot.key())) {
      throw EnvelopeFormat.refused("the envelope belongs to " + key + ", not to " + slot.key());
    }
    return slot.decrypting(encryptedKey);
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}
