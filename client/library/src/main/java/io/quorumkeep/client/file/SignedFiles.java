// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.file;

import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.Signature;
import io.quorumkeep.client.VersionedPublicKey;
import io.quorumkeep.common.Hashing;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.function.LongConsumer;

/**
 * Signs files of any size in constant memory, with a private key that stays in the cluster. Only
 * the digest of the file is sent.
 *
 * <p>Safe for use by many threads.
 */
public final class SignedFiles {
  private static final int PIECE_BYTES = 1 << 18;

  private final QuorumkeepClient client;

  /** Over the connection of a client, which stays the caller's to close. */
  public SignedFiles(QuorumkeepClient client) {
    this.client = client;
  }

  /**
   * Signs with the current version of a key pair.
   *
   * @param progress is told now and then how many bytes were read
   * @return the text to keep beside the file. It says all that {@link #verify} needs.
   */
  public String sign(String key, InputStream in, LongConsumer progress) throws IOException {
    String digest = digest(in, progress);
    VersionedPublicKey signer = client.publicKey(key);
    FileSignature unsigned =
        new FileSignature(signer.keyVersion(), signer.algorithm(), digest, new byte[0]);
    Signature signature = client.sign(key, unsigned.signedBytes());
    if (!signature.keyVersion().equals(signer.keyVersion())) {
      throw QuorumkeepException.of(
          Failure.of(ErrorCode.ABORTED, "the key was rotated just now; sign again", ""), null);
    }
    return new FileSignature(signer.keyVersion(), signer.algorithm(), digest, signature.bytes())
        .toString();
  }

  /**
   * Verifies what {@link #sign} made.
   *
   * <p>Anybody who may sign with some key of the cluster can make a signature that is valid. So
   * look at who it was.
   *
   * @param progress is told now and then how many bytes were read
   * @return the full name of the key version that signed
   * @throws DamagedFileException if the file is not the one that was signed
   * @throws QuorumkeepException if the signature is not valid
   */
  public String verify(InputStream in, String signature, LongConsumer progress) throws IOException {
    FileSignature claimed = FileSignature.parse(signature);
    if (!digest(in, progress).equals(claimed.digest())) {
      throw new DamagedFileException("this is not the file that was signed, or it was changed");
    }
    client.verify(claimed.toSignature(), claimed.signedBytes());
    return claimed.keyVersion();
  }

  private static String digest(InputStream in, LongConsumer progress) throws IOException {
    MessageDigest digest = Hashing.newSha256();
    byte[] piece = new byte[PIECE_BYTES];
    long bytes = 0;
    for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
      digest.update(piece, 0, length);
      bytes += length;
      progress.accept(bytes);
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
