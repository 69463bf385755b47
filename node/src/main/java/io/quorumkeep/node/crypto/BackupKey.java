// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;

/**
 * The key under which the parts of one backup are encrypted. It is made for that backup, kept off
 * the heap while the backup is written or read, and sealed to the recovery recipients together with
 * the epoch secrets that the state needs. {@code docs/internals/formats.md} has the bytes.
 */
public final class BackupKey implements AutoCloseable {
  private static final int MAGIC = 0x514b424b; // "QKBK"
  private static final byte FORMAT = 1;
  private static final byte[] NEXT_EPOCH =
      "quorumkeep backup next epoch".getBytes(StandardCharsets.US_ASCII);
  private static final int HEADER_BYTES = Integer.BYTES + 2 + AesGcm.KEY_BYTES;
  private static final int ENTRY_BYTES = Integer.BYTES + EpochSecrets.SECRET_BYTES;

  private final OffHeapSecret key;

  private BackupKey(OffHeapSecret key) {
    this.key = key;
  }

  public static BackupKey generate(EntropySource entropy) {
    return new BackupKey(
        OffHeapSecret.take(SecretBytes.takeOwnership(entropy.bytes(AesGcm.KEY_BYTES))));
  }

  /**
   * The key object of a backup archive for a new epoch. It has the format of {@link #with}. In
   * place of a key it has a tag under the previous epoch's secret, because anyone can seal
   * something to a recovery recipient. The caller closes it.
   */
  public static SecretBytes ofEpoch(int epoch, EpochSecrets secrets) {
    try (BackupKey tag = new BackupKey(OffHeapSecret.take(tag(epoch, secrets, secrets)))) {
      return tag.with(secrets, List.of(epoch));
    }
  }

  /**
   * Adds the secret in an opened key object to {@code secrets}.
   *
   * @throws UnwrapException unless it was made with the previous epoch's secret in {@code secrets}
   */
  public static void readEpoch(int epoch, SecretBytes opened, EpochSecrets secrets) {
    try (EpochSecrets found = new EpochSecrets();
        BackupKey tag = read(opened, found)) {
      if (!found.has(epoch) || !secrets.has(epoch - 1)) {
        throw new UnwrapException();
      }
      try (SecretBytes expected = tag(epoch, secrets, found)) {
        if (!expected.<Boolean>lend(a -> tag.key.lend(b -> MessageDigest.isEqual(a, b)))) {
          throw new UnwrapException();
        }
      }
      secrets.put(epoch, found, epoch);
    }
  }

  private static SecretBytes tag(int epoch, EpochSecrets previous, EpochSecrets next) {
    byte[] commitment =
        next.lend(
            epoch, secret -> CounterKdf.derive(secret, NEXT_EPOCH, new byte[0], AesGcm.KEY_BYTES));
    return SecretBytes.takeOwnership(
        previous.lend(
            epoch - 1,
            secret -> CounterKdf.derive(secret, NEXT_EPOCH, commitment, AesGcm.KEY_BYTES)));
  }

  /**
   * This key and epoch secrets, to be sealed to the recovery recipients. The caller closes it.
   *
   * @param epochs of {@code secrets}
   */
  public SecretBytes with(EpochSecrets secrets, List<Integer> epochs) {
    ByteBuffer out =
        ByteBuffer.allocate(HEADER_BYTES + epochs.size() * ENTRY_BYTES)
            .putInt(MAGIC)
            .put(FORMAT)
            .put((byte) epochs.size());
    key.lend(out::put);
    for (int epoch : epochs) {
      out.putInt(epoch);
      secrets.lend(epoch, out::put);
    }
    return SecretBytes.takeOwnership(out.array());
  }

  /**
   * Reads what {@link #with} made. The caller closes the key.
   *
   * @param opened stays the caller's
   * @param secrets gets the epoch secrets
   * @throws UnwrapException if it is something else
   */
  public static BackupKey read(SecretBytes opened, EpochSecrets secrets) {
    return opened.lend(bytes -> read(ByteBuffer.wrap(bytes), secrets));
  }

  private static BackupKey read(ByteBuffer in, EpochSecrets secrets) {
    try {
      if (in.getInt() != MAGIC || in.get() != FORMAT) {
        throw new UnwrapException();
      }
      int epochs = in.get();
      if (epochs < 1 || in.remaining() != AesGcm.KEY_BYTES + epochs * ENTRY_BYTES) {
        throw new UnwrapException();
      }
      OffHeapSecret key = OffHeapSecret.take(next(in, AesGcm.KEY_BYTES));
      for (int i = 0; i < epochs; i++) {
        secrets.add(in.getInt(), next(in, EpochSecrets.SECRET_BYTES));
      }
      return new BackupKey(key);
    } catch (BufferUnderflowException | IllegalArgumentException | IllegalStateException e) {
      throw new UnwrapException();
    }
  }

  private static SecretBytes next(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return SecretBytes.takeOwnership(bytes);
  }

  /** Encrypts one part. No nonce may come twice. */
  public byte[] seal(byte[] nonce, byte[] associatedData, byte[] part) {
    byte[] copy = key.lend(byte[]::clone);
    try {
      return AesGcm.seal(copy, nonce, associatedData, part);
    } finally {
      Arrays.fill(copy, (byte) 0);
    }
  }

  /**
   * Decrypts one part.
   *
   * @throws UnwrapException if it was changed, or is another one
   */
  public byte[] open(byte[] nonce, byte[] associatedData, byte[] part) {
    byte[] copy = key.lend(byte[]::clone);
    try {
      return AesGcm.open(copy, nonce, associatedData, part, 0);
    } finally {
      Arrays.fill(copy, (byte) 0);
    }
  }

  @Override
  public void close() {
    key.close();
  }

  @Override
  public String toString() {
    return "BackupKey(redacted)";
  }
}
