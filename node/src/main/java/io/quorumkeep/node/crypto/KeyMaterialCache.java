// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * Material of one epoch that was opened recently, encrypted again with a key that only this process
 * knows. To open it from here takes one decryption, and no derivation of a key.
 *
 * <p>The encrypted material is beside the heap, and the key is on it: none of them helps without
 * the other. Both are wiped when the secret of the epoch goes. So nothing opens from here that does
 * not open from the store.
 *
 * <p>Safe from any thread.
 */
final class KeyMaterialCache implements AutoCloseable {
  /**
   * Secret keys are not longer; whatever is done with longer ones takes longer than to open them.
   */
  private static final int MAX_MATERIAL_BYTES = 64;

  private static final int PLACE_BYTES = MAX_MATERIAL_BYTES + AesGcm.TAG_BYTES;
  private static final byte[] NOTHING = new byte[0];

  private final @Nullable Place[] places;

  /** The hashes of blobs that were opened recently, each in the place that follows from it. */
  private final int[] opened;

  private final Map<WrappingContext, Place> byContext = new ConcurrentHashMap<>();
  private final Queue<Cipher> ciphers = new ConcurrentLinkedQueue<>();
  private final byte[] key;
  private final ByteBuffer encrypted;
  private long kept;
  private volatile boolean closed;

  /**
   * Where material is.
   *
   * @param blob the stored form that it was opened from
   * @param number of the material since the start; no two are encrypted with the same nonce
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Place(WrappingContext context, byte[] blob, int at, int length, long number) {
    byte[] nonce() {
      return ByteBuffer.allocate(AesGcm.NONCE_BYTES).putLong(number).array();
    }
  }

  /**
   * An empty memory.
   *
   * @param capacity how many materials it remembers; each new one takes the place of the oldest
   */
  KeyMaterialCache(int capacity, EntropySource entropy) {
    this.places = new Place[capacity];
    this.opened = new int[capacity];
    this.key = entropy.bytes(AesGcm.KEY_BYTES);
    this.encrypted = ByteBuffer.allocateDirect(capacity * PLACE_BYTES);
  }

  /** The material that was kept for this context and blob, or null. */
  @Nullable SecretBytes open(WrappingContext context, byte[] blob) {
    Place place = byContext.get(context);
    if (place == null || !Arrays.equals(place.blob(), blob)) {
      return null;
    }
    byte[] sealed = new byte[place.length()];
    encrypted.get(place.at(), sealed);
    Cipher cipher = ciphers.poll();
    Cipher used = cipher == null ? AesGcm.newCipher() : cipher;
    try {
      return SecretBytes.takeOwnership(
          AesGcm.open(used, key, place.nonce(), NOTHING, sealed, /* offset= */ 0));
    } catch (UnwrapException e) {
      return null; // Other material took its place at this moment, or all was wiped.
    } finally {
      ciphers.add(used);
      if (closed) {
        wipeCiphers();
      }
    }
  }

  /**
   * Remembers what a blob opened to, if the blob was opened before, not long ago. Else a million
   * keys that are used in turn would cost this work each time, and displace what is in use. The
   * material stays the caller's.
   */
  synchronized void keep(WrappingContext context, byte[] blob, SecretBytes material) {
    if (closed || material.length() > MAX_MATERIAL_BYTES || !noteOpened(blob)) {
      return;
    }
    int index = (int) (kept % places.length);
    Place oldest = places[index];
    if (oldest != null) {
      byContext.remove(oldest.context(), oldest);
    }
    Place place =
        new Place(context, blob, index * PLACE_BYTES, material.length() + AesGcm.TAG_BYTES, kept++);
    encrypted.put(
        place.at(), material.<byte[]>lend(open -> AesGcm.seal(key, place.nonce(), NOTHING, open)));
    places[index] = place;
    byContext.put(context, place);
  }

  /**
   * Notes that a blob was opened, and returns whether that was noted before. Sometimes this is
   * wrong, because two blobs share a place. Then only time is lost.
   */
  private boolean noteOpened(byte[] blob) {
    int hash = Arrays.hashCode(blob);
    int place = Math.floorMod(hash, opened.length);
    boolean again = opened[place] == hash;
    opened[place] = hash;
    return again;
  }

  /** Forgets everything, and remembers nothing more. */
  @Override
  public synchronized void close() {
    closed = true;
    Arrays.fill(key, (byte) 0);
    encrypted.put(0, new byte[encrypted.capacity()]);
    Arrays.fill(places, null);
    byContext.clear();
    wipeCiphers();
  }

  /** A cipher holds its key until it is given another one. */
  private void wipeCiphers() {
    for (Cipher cipher = ciphers.poll(); cipher != null; cipher = ciphers.poll()) {
      AesGcm.wipe(cipher);
    }
  }
}
