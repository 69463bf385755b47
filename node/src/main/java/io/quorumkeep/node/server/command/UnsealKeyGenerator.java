// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SecretSharing;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.CmsEscrowSealer;
import io.quorumkeep.node.crypto.bc.RecoveryCertificates;
import io.quorumkeep.node.keys.seal.ShamirSeal;
import io.quorumkeep.node.keys.seal.UnsealKey;
import io.quorumkeep.node.server.setup.RootOfTrust;
import io.quorumkeep.text.PemBlock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An unseal key that is to be made: its public half goes to a file, and its shares to people.
 *
 * @param old a key that is to be divided again, with enough of its shares; null to make another one
 */
record UnsealKeyGenerator(int threshold, int shares, @Nullable ShamirSeal old) {
  static final String POSSIBLE =
      "--shares must be 2 to 255, and --threshold 2 to the number of shares";

  UnsealKeyGenerator(int threshold, int shares) {
    this(threshold, shares, null);
  }

  static boolean isPossible(int threshold, int shares) {
    return threshold >= 2 && threshold <= shares && shares <= SecretSharing.MAX_SHARES;
  }

  /**
   * Makes it, and prints the shares. They are nowhere else.
   *
   * @throws FileAlreadyExistsException if the file exists
   */
  void write(Path file, PrintWriter out) throws IOException {
    int[] number = {0};
    write(
        file,
        text -> {
          number[0]++;
          out.print("share " + number[0] + " of " + shares + ": ");
          for (byte character : text) {
            out.print((char) character);
          }
          out.println();
        });
    out.println();
    out.println(
        "Any "
            + threshold
            + " of these shares unseal the cluster. Give each to a different person. They are"
            + " not shown again and cannot be regenerated.");
    out.flush();
  }

  /**
   * Makes it, and encrypts each share for another person. Nobody sees a share, not even whoever
   * runs this.
   *
   * @param people the certificate of each, in PEM; the share of {@code alice.pem} goes to {@code
   *     alice.share} beside {@code file}
   * @throws FileAlreadyExistsException if a file exists
   * @throws io.quorumkeep.node.crypto.bc.PkiException if a certificate cannot be used
   */
  void write(Path file, List<Path> people, PrintWriter out) throws IOException {
    List<X509Certificate> certificates = RecoveryCertificates.read(people, Instant.now());
    List<Path> files = new ArrayList<>();
    try {
      for (Path person : people) {
        String name = String.valueOf(person.getFileName()).replaceFirst("\\.[^.]*$", "");
        files.add(reserve(file.resolveSibling(name + ".share")));
      }
      int[] number = {0};
      write(
          file,
          text -> {
            int at = number[0]++;
            save(files.get(at), certificates.get(at), text);
          });
    } catch (IOException | RuntimeException e) {
      for (Path each : files) {
        Files.deleteIfExists(each);
      }
      throw e;
    }
    files.forEach(each -> out.println("wrote " + each));
    out.println(
        "Any " + threshold + " of these shares unseal the cluster. Send each file to its owner.");
    out.flush();
  }

  /** Makes it, and lends the text of each share to a receiver. */
  void write(Path file, Consumer<byte[]> receiver) throws IOException {
    reserve(file);
    try {
      UnsealKey key =
          old == null
              ? UnsealKey.generate(
                  threshold, shares, RootOfTrust.tools(new SystemEntropy()), receiver)
              : old.divide(threshold, shares, receiver);
      Files.writeString(file, key.text());
      Fsync.forceWithName(file);
    } catch (IOException | RuntimeException e) {
      // What a full disk left would be in the way of the next try.
      Files.deleteIfExists(file);
      throw e;
    }
  }

  private static Path reserve(Path file) throws IOException {
    return Files.writeString(file, "", StandardOpenOption.CREATE_NEW);
  }

  /** Writes a share that only its owner can decrypt. */
  static void save(Path file, X509Certificate owner, byte[] text) {
    byte[] sealed;
    try (SecretBytes share = SecretBytes.takeOwnership(text.clone())) {
      sealed = new CmsEscrowSealer(List.of(owner)).seal(share);
    }
    try {
      Files.writeString(file, PemBlock.encode("CMS", sealed));
      Fsync.forceWithName(file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }
}
