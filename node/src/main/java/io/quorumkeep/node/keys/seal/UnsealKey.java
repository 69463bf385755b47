// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.OffHeapSecret;
import io.quorumkeep.node.crypto.SealedBox;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SecretSharing;
import io.quorumkeep.tls.Fingerprint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/**
 * The public half of a key whose private half nobody has: it is divided among people. Nodes seal
 * their root keys to it, so it is in their configuration, and no secret.
 *
 * @param threshold how many shares open it
 * @param shares how many there are
 * @param publicKey as {@link SealedBox} made it
 */
public record UnsealKey(int threshold, int shares, byte[] publicKey) {
  /** The length of {@link #id}, in bytes. */
  static final int ID_BYTES = 6;

  private static final String BEGIN = "-----BEGIN QUORUMKEEP UNSEAL KEY-----";
  private static final String END = "-----END QUORUMKEEP UNSEAL KEY-----";
  private static final byte FORMAT = 1;
  private static final int HEADER_BYTES = 3;
  private static final int MAX_FILE_BYTES = 4096;
  private static final int LINE = 64;

  /**
   * Makes a key, and forgets its private half.
   *
   * @param receiver is lent the text of each share, in their order; it is wiped afterwards
   */
  public static UnsealKey generate(
      int threshold, int shares, Tools tools, Consumer<byte[]> receiver) {
    byte[] seed = tools.entropy().bytes(SealedBox.SEED_BYTES);
    try {
      UnsealKey key = new UnsealKey(threshold, shares, tools.box().publicKey(seed));
      key.divide(seed, tools.sharing(), receiver);
      return key;
    } finally {
      Arrays.fill(seed, (byte) 0);
    }
  }

  /**
   * Divides the private half. The shares of two divisions do not fit together.
   *
   * @param receiver is lent the text of each share, in their order; it is wiped afterwards
   */
  void divide(byte[] seed, SecretSharing sharing, Consumer<byte[]> receiver) {
    List<byte[]> values = sharing.split(seed, threshold, shares);
    for (int i = 0; i < shares; i++) {
      OffHeapSecret value = OffHeapSecret.take(SecretBytes.takeOwnership(values.get(i)));
      try (UnsealShare share = new UnsealShare(id(), threshold, i + 1, value)) {
        byte[] text = share.encode();
        receiver.accept(text);
        Arrays.fill(text, (byte) 0);
      }
    }
  }

  /** What unseal keys are made and used with. */
  public record Tools(SealedBox box, SecretSharing sharing, EntropySource entropy) {}

  /**
   * Reads a key.
   *
   * @throws UnsealException if the file holds none
   */
  public static UnsealKey read(Path file) {
    try {
      if (Files.size(file) > MAX_FILE_BYTES) {
        throw new UnsealException("the file " + file + " is too long for an unseal key");
      }
      String text = Files.readString(file, StandardCharsets.US_ASCII).strip();
      if (!text.startsWith(BEGIN) || !text.endsWith(END)) {
        throw new UnsealException("the file " + file + " contains no unseal key");
      }
      byte[] bytes =
          Base64.getMimeDecoder()
              .decode(text.substring(BEGIN.length(), text.length() - END.length()));
      if (bytes.length <= HEADER_BYTES || bytes[0] != FORMAT) {
        throw new UnsealException("the unseal key in " + file + " is in a newer format");
      }
      return new UnsealKey(
          Byte.toUnsignedInt(bytes[1]),
          Byte.toUnsignedInt(bytes[2]),
          Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length));
    } catch (IOException | IllegalArgumentException e) {
      throw new UnsealException("cannot read the unseal key " + file, e);
    }
  }

  /** The text of the file that {@link #read} takes. */
  public String text() {
    byte[] bytes =
        ByteBuffer.allocate(HEADER_BYTES + publicKey.length)
            .put(FORMAT)
            .put((byte) threshold)
            .put((byte) shares)
            .put(publicKey)
            .array();
    Base64.Encoder lines = Base64.getMimeEncoder(LINE, new byte[] {'\n'});
    return BEGIN + "\n" + lines.encodeToString(bytes) + "\n" + END + "\n";
  }

  /** Stands in each share, so that shares of different keys are not mixed up. */
  byte[] id() {
    return Arrays.copyOf(Hashing.sha256(publicKey), ID_BYTES);
  }

  /** It begins with the {@link #name}. */
  public String fingerprint() {
    return Fingerprint.of(publicKey);
  }

  /** Among the providers of a root key. */
  public static String providerName(String fingerprint) {
    return "unseal key " + fingerprint.substring(0, 2 * ID_BYTES);
  }

  /** The id for people. */
  public String name() {
    return HexFormat.of().formatHex(id());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof UnsealKey that
        && threshold == that.threshold
        && shares == that.shares
        && Arrays.equals(publicKey, that.publicKey);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(publicKey);
  }

  @Override
  public String toString() {
    return "UnsealKey(" + name() + ", " + threshold + " of " + shares + ")";
  }
}
