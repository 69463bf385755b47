// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Java's AES-256-GCM alone. It can be a program of its own. */
final class CipherBaseline {
  /** With longer pieces, a new process takes several times as long: Java compiles later. */
  private static final int PIECE = 16 << 10;

  private final Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", "SunJCE");
  private final SecretKeySpec key = new SecretKeySpec(new byte[32], "AES");
  private final byte[] in = new byte[PIECE];
  private final byte[] out = new byte[PIECE + 16];
  private int pieces;

  private CipherBaseline() throws GeneralSecurityException {}

  /** With one argument, so many MiB in memory; with two, from one file to the other. */
  public static void main(String[] arguments) throws GeneralSecurityException, IOException {
    if (arguments.length == 1) {
      encrypt(Integer.parseInt(arguments[0]));
    } else {
      encrypt(Path.of(arguments[0]), Path.of(arguments[1]));
    }
  }

  static void encrypt(int mib) throws GeneralSecurityException {
    CipherBaseline bare = new CipherBaseline();
    for (int i = 0; i < mib * (FileBench.MIB / PIECE); i++) {
      var unused = bare.encryptPiece(PIECE);
    }
  }

  private static void encrypt(Path plain, Path encrypted)
      throws GeneralSecurityException, IOException {
    CipherBaseline bare = new CipherBaseline();
    try (InputStream from = new BufferedInputStream(Files.newInputStream(plain), FileBench.MIB);
        OutputStream to =
            new BufferedOutputStream(Files.newOutputStream(encrypted), FileBench.MIB)) {
      for (int n = from.read(bare.in); n > 0; n = from.read(bare.in)) {
        to.write(bare.out, 0, bare.encryptPiece(n));
      }
    }
  }

  private int encryptPiece(int length) throws GeneralSecurityException {
    byte[] nonce = ByteBuffer.allocate(12).putInt(pieces++).array();
    cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(128, nonce));
    return cipher.doFinal(in, 0, length, out);
  }
}
