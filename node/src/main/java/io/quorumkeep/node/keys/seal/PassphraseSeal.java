// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.AesGcm;
import io.quorumkeep.node.crypto.Argon2Cost;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.OffHeapSecret;
import io.quorumkeep.node.crypto.PassphraseKdf;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.UnwrapException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The seal for development: the root key is Argon2id of a passphrase in a file.
 *
 * <p>It protects a stolen disk without the passphrase and nothing more: whoever can read both has
 * the root. What is sealed starts with a header that holds the costs and the salt, so they can be
 * raised later; the header is authenticated. The root key is derived when it is first needed, kept
 * off the heap, and never stored. {@code docs/internals/formats.md} has the bytes.
 */
public final class PassphraseSeal implements Seal {
  /** The passphrase of local clusters. Everybody knows it, so it alone is not stretched. */
  public static final String PUBLIC_PASSPHRASE = "for trying the cluster out only";

  private static final int MAGIC = 0x514b5053; // "QKPS"
  private static final byte FORMAT = 1;
  private static final int SALT_BYTES = 16;
  private static final int HEADER_BYTES = 3 * Integer.BYTES + 2 + SALT_BYTES;
  private static final int CIPHERTEXT_AT = HEADER_BYTES + AesGcm.NONCE_BYTES;
  private static final String DOES_NOT_OPEN =
      "the sealed bytes cannot be decrypted: wrong passphrase, or they were changed or moved";

  private final Path file;
  private final PassphraseKdf kdf;
  private final EntropySource entropy;
  private final Argon2Cost cost;
  private OffHeapSecret passphrase;
  private @Nullable Root root;

  private PassphraseSeal(Path file, PassphraseKdf kdf, EntropySource entropy, Argon2Cost cost) {
    this.file = file;
    this.passphrase = OffHeapSecret.take(PassphraseFile.read(file));
    this.kdf = kdf;
    this.entropy = entropy;
    this.cost = cost;
  }

  /**
   * Reads the passphrase; does not derive anything yet.
   *
   * @param cost for what is sealed from now on; what is sealed already carries its own
   * @throws UnsealException if the file is missing, unfit or open to others
   */
  public static PassphraseSeal open(
      Path passphraseFile, PassphraseKdf kdf, EntropySource entropy, Argon2Cost cost) {
    return new PassphraseSeal(passphraseFile, kdf, entropy, cost);
  }

  @Override
  public synchronized void prepare() {
    var unused = ready();
  }

  private Root ready() {
    byte[] known = PUBLIC_PASSPHRASE.getBytes(StandardCharsets.US_ASCII);
    Argon2Cost wanted =
        passphrase.lend(phrase -> MessageDigest.isEqual(known, phrase) ? Argon2Cost.LOWEST : cost);
    return root == null || !root.cost().equals(wanted)
        ? derive(header(wanted, entropy.bytes(SALT_BYTES)), wanted)
        : root;
  }

  @Override
  public synchronized byte[] seal(SecretBytes plaintext, byte[] associatedData) {
    Root key = ready();
    byte[] header = key.header();
    byte[] nonce = entropy.bytes(AesGcm.NONCE_BYTES);
    byte[] bound = concat(header, associatedData);
    byte[] ciphertext =
        key.secret()
            .lend(bytes -> plaintext.lend(clear -> AesGcm.seal(bytes, nonce, bound, clear)));
    return concat(concat(header, nonce), ciphertext);
  }

  @Override
  public synchronized SecretBytes unseal(byte[] sealed, byte[] associatedData) {
    Argon2Cost sealedCost = costOf(sealed);
    byte[] header = Arrays.copyOf(sealed, HEADER_BYTES);
    byte[] nonce = Arrays.copyOfRange(sealed, HEADER_BYTES, CIPHERTEXT_AT);
    byte[] bound = concat(header, associatedData);
    Root key = root;
    if (key == null || !Arrays.equals(key.header(), header)) {
      key = derive(header, sealedCost);
    }
    try {
      return key.secret()
          .lend(bytes ->
              SecretBytes.takeOwnership(AesGcm.open(bytes, nonce, bound, sealed, CIPHERTEXT_AT)));
    } catch (UnwrapException e) {
      throw new UnsealException(DOES_NOT_OPEN, e);
    }
  }

  @Override
  public synchronized void rotate() {
    OffHeapSecret next = OffHeapSecret.take(PassphraseFile.read(file));
    passphrase.close();
    passphrase = next;
    forget();
  }

  @Override
  public synchronized void forget() {
    if (root != null) {
      root.secret().close();
      root = null;
    }
  }

  @Override
  public synchronized void close() {
    passphrase.close();
    forget();
  }

  @Override
  public String toString() {
    return "PassphraseSeal(redacted)";
  }

  /** Derives the root of a header and keeps it in place of the one before. */
  private Root derive(byte[] header, Argon2Cost headerCost) {
    byte[] salt = Arrays.copyOfRange(header, HEADER_BYTES - SALT_BYTES, HEADER_BYTES);
    SecretBytes derived = passphrase.lend(phrase -> kdf.derive(phrase, salt, headerCost));
    if (root != null) {
      root.secret().close();
    }
    Root fresh = new Root(header, headerCost, OffHeapSecret.take(derived));
    root = fresh;
    return fresh;
  }

  private static byte[] header(Argon2Cost cost, byte[] salt) {
    return ByteBuffer.allocate(HEADER_BYTES)
        .putInt(MAGIC)
        .put(FORMAT)
        .putInt(cost.memoryKib())
        .putInt(cost.iterations())
        .put((byte) cost.lanes())
        .put(salt)
        .array();
  }

  private static Argon2Cost costOf(byte[] sealed) {
    if (sealed.length < CIPHERTEXT_AT + AesGcm.TAG_BYTES) {
      throw new UnsealException("the sealed bytes are too short");
    }
    ByteBuffer header = ByteBuffer.wrap(sealed);
    if (header.getInt() != MAGIC || header.get() != FORMAT) {
      throw new UnsealException("the bytes were not sealed with a passphrase");
    }
    try {
      return new Argon2Cost(header.getInt(), header.getInt(), header.get());
    } catch (IllegalArgumentException e) {
      throw new UnsealException(DOES_NOT_OPEN, e);
    }
  }

  private static byte[] concat(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  /** A root key and the header it was derived for. */
  private record Root(byte[] header, Argon2Cost cost, OffHeapSecret secret) {}
}
