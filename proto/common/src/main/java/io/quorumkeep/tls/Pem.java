// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import io.quorumkeep.text.PemBlock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads certificates and private keys from files: PEM with whatever else is in it, or DER. Most
 * first attempts at mutual TLS fail here, so the messages say exactly what is wrong with a file.
 */
public final class Pem {
  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

  /** The first value in a PKCS #12 store, after the length of all. */
  private static final byte[] VERSION_3 = {0x02, 0x01, 0x03};

  private Pem() {}

  /**
   * Every certificate of a file once, in its order.
   *
   * @param what the file is for, as messages call it
   * @throws IllegalArgumentException that says what is wrong with the file
   */
  public static List<X509Certificate> certificates(String what, Path file) {
    return certificates(what, file, read(what, file));
  }

  static List<X509Certificate> certificates(String what, Path file, byte[] bytes) {
    List<PemBlock> blocks = blocks(what, file, bytes);
    Set<X509Certificate> certificates = new LinkedHashSet<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (PemBlock block : blocks) {
        ByteArrayInputStream content = new ByteArrayInputStream(block.content());
        if (block.type().endsWith("CERTIFICATE")) {
          certificates.add((X509Certificate) factory.generateCertificate(content));
        } else if (block.type().isEmpty() || block.type().equals("PKCS7")) {
          factory
              .generateCertificates(content)
              .forEach(found -> certificates.add((X509Certificate) found));
        }
      }
    } catch (CertificateException e) {
      throw broken(what, file, "contains a certificate that cannot be read", e);
    }
    if (certificates.isEmpty()) {
      throw broken(what, file, "contains no \"BEGIN CERTIFICATE\" block" + instead(blocks), null);
    }
    return List.copyOf(certificates);
  }

  /**
   * The private keys of a file that could belong to a certificate: those of its algorithm.
   *
   * @throws IllegalArgumentException that says why there is none
   */
  static List<PrivateKey> privateKeys(
      String what, Path file, byte[] bytes, X509Certificate certificate) {
    List<PemBlock> blocks = blocks(what, file, bytes);
    List<PemBlock> found =
        blocks.stream()
            .filter(block -> block.type().isEmpty() || block.type().endsWith("PRIVATE KEY"))
            .toList();
    if (found.isEmpty()) {
      throw broken(what, file, "contains no \"BEGIN PRIVATE KEY\" block" + instead(blocks), null);
    }
    List<PrivateKey> keys = new ArrayList<>();
    for (PemBlock block : found) {
      PrivateKey key = block.encrypted() ? null : privateKey(block, certificate);
      if (key != null) {
        keys.add(key);
      }
      Arrays.fill(block.content(), (byte) 0);
    }
    if (keys.isEmpty()) {
      throw broken(what, file, whyUnreadable(file, found.get(0), certificate), null);
    }
    return keys;
  }

  private static String whyUnreadable(Path file, PemBlock block, X509Certificate certificate) {
    if (block.encrypted()) {
      return "is encrypted; decrypt it with: openssl pkey -in " + file + " -out NEW-FILE";
    }
    if (block.type().startsWith("OPENSSH")) {
      return "is in OpenSSH format; convert a copy with: ssh-keygen -p -m PKCS8 -f COPY";
    }
    return "cannot be read as the "
        + certificate.getPublicKey().getAlgorithm()
        + " key of the certificate; does it belong to another certificate?";
  }

  /** Null if it is none of the algorithm that the certificate has. */
  private static @Nullable PrivateKey privateKey(PemBlock block, X509Certificate certificate) {
    for (byte[] form : List.of(block.content(), pkcs8(block.content(), certificate))) {
      try {
        return KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
            .generatePrivate(new PKCS8EncodedKeySpec(form));
      } catch (GeneralSecurityException e) {
        // It has another form, or is another key.
      } finally {
        Arrays.fill(form, (byte) 0);
      }
    }
    return null;
  }

  /**
   * PKCS #8 around the older form of a key, which does not always say its kind and curve. The
   * certificate does, in just the form that is needed.
   */
  private static byte[] pkcs8(byte[] key, X509Certificate certificate) {
    byte[] publicKey = certificate.getPublicKey().getEncoded();
    int from = contentAt(publicKey, 0);
    int content = contentAt(publicKey, from);
    byte[] algorithm = Arrays.copyOfRange(publicKey, from, content + length(publicKey, from));
    return der(SEQUENCE, VERSION_0, algorithm, der(OCTET_STRING, key));
  }

  /** Whether all of it is one sequence. */
  private static boolean isDer(byte[] bytes) {
    return bytes.length > VERSION_0.length + 2
        && bytes[0] == SEQUENCE
        && contentAt(bytes, 0) + length(bytes, 0) == bytes.length;
  }

  private static int contentAt(byte[] der, int at) {
    int length = der[at + 1] & 0xff;
    return at + 2 + (length < 0x80 ? 0 : length - 0x80);
  }

  private static int length(byte[] der, int at) {
    int length = der[at + 1] & 0xff;
    if (length < 0x80) {
      return length;
    }
    length = 0;
    for (int i = at + 2; i < Math.min(der.length, contentAt(der, at)); i++) {
      length = (length << 8) | (der[i] & 0xff);
    }
    return length;
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    byte[] digits = BigInteger.valueOf(length).toByteArray();
    if (length >= 0x80) {
      int first = digits[0] == 0 ? 1 : 0;
      out.write(0x80 + digits.length - first);
      out.write(digits, first, digits.length - first);
    } else {
      out.write(length);
    }
    for (byte[] part : parts) {
      out.writeBytes(part);
    }
    return out.toByteArray();
  }

  /** DER is one block without a type. */
  private static List<PemBlock> blocks(String what, Path file, byte[] bytes) {
    try {
      List<PemBlock> blocks = PemBlock.in(bytes);
      if (!blocks.isEmpty() || !isDer(bytes)) {
        return blocks;
      }
    } catch (IllegalArgumentException e) {
      throw broken(what, file, String.valueOf(e.getMessage()), e);
    }
    int first = contentAt(bytes, 0);
    if (Arrays.equals(bytes, first, first + VERSION_3.length, VERSION_3, 0, VERSION_3.length)) {
      throw broken(
          what,
          file,
          "is a PKCS #12 store; convert it to PEM with: openssl pkcs12 -nodes -in " + file,
          null);
    }
    return List.of(new PemBlock("", false, bytes.clone()));
  }

  private static String instead(List<PemBlock> blocks) {
    return blocks.isEmpty()
        ? "; is it PEM?"
        : blocks.stream()
            .map(PemBlock::type)
            .distinct()
            .collect(Collectors.joining(", ", ", but: ", ""));
  }

  /** What stands in the file, which is small. */
  static byte[] read(String what, Path file) {
    try {
      if (Files.size(file) > MAX_FILE_BYTES) {
        throw broken(what, file, "is larger than 1 MiB", null);
      }
      return Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      throw broken(what, file, "does not exist", e);
    } catch (IOException e) {
      throw broken(what, file, "cannot be read: " + e.getClass().getSimpleName(), e);
    }
  }

  private static IllegalArgumentException broken(
      String what, Path file, String problem, @Nullable Throwable cause) {
    return new IllegalArgumentException("the " + what + " file " + file + " " + problem, cause);
  }
}
