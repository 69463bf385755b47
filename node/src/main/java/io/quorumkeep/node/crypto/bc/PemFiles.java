// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.util.Arrays;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/**
 * Certificates and unencrypted PKCS#8 keys as PEM files. A key file never exists with more than
 * mode 0600, and each file appears whole or not at all.
 */
final class PemFiles {
  private PemFiles() {}

  /** Writes {@code stem.pem} with mode 0644 and {@code stem.key} with mode 0600. */
  static void write(Path stem, CertifiedKey key) {
    try {
      writeKey(stem, key.privateKey());
      write(certificateFile(stem), "CERTIFICATE", key.certificate().getEncoded(), "rw-r--r--");
    } catch (IOException | GeneralSecurityException e) {
      throw new PkiException("cannot write " + certificateFile(stem) + " and its key", e);
    }
  }

  static void writeKey(Path stem, PrivateKey key) throws IOException {
    byte[] encoded = key.getEncoded();
    write(keyFile(stem), "PRIVATE KEY", encoded, "rw-------");
    Arrays.fill(encoded, (byte) 0);
  }

  /** Writes {@code stem.csr}. */
  static void writeRequest(Path stem, byte[] request) throws IOException {
    write(
        stem.resolveSibling(stem.getFileName() + ".csr"),
        "CERTIFICATE REQUEST",
        request,
        "rw-r--r--");
  }

  /** Reads what {@link #write} wrote, or what somebody put in its place. */
  static CertifiedKey read(Path stem) {
    try {
      TlsIdentity identity =
          new TlsFiles(certificateFile(stem), keyFile(stem), certificateFile(stem)).read();
      return new CertifiedKey(identity.certificate(), identity.privateKey());
    } catch (IllegalArgumentException e) {
      throw new PkiException("cannot read " + stem + ": " + e.getMessage(), e);
    }
  }

  static Path certificateFile(Path stem) {
    return stem.resolveSibling(stem.getFileName() + ".pem");
  }

  static Path keyFile(Path stem) {
    return stem.resolveSibling(stem.getFileName() + ".key");
  }

  private static void write(Path file, String type, byte[] content, String permissions)
      throws IOException {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(type, content));
    }
    Path unfinished = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(unfinished);
    Files.createFile(
        unfinished,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(
        unfinished, text.toString(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    Files.setPosixFilePermissions(unfinished, PosixFilePermissions.fromString(permissions));
    Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    Fsync.forceWithName(file);
  }
}
