// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import io.quorumkeep.common.Hashing;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** What stood in the files at one moment. They are wiped at the end. */
final class FileContents implements AutoCloseable {
  private final TlsFiles files;
  private final byte[] certificate;
  private final byte[] privateKey;
  private final byte[] authorities;

  private FileContents(TlsFiles files) {
    this.files = files;
    this.certificate = Pem.read("certificate", files.certificate());
    this.authorities = Pem.read("CA", files.authorities());
    this.privateKey = Pem.read("private key", files.privateKey());
  }

  /** Throws {@link IllegalArgumentException} if a file cannot be read. */
  static FileContents of(TlsFiles files) {
    return new FileContents(files);
  }

  /** Differs if any byte of any file differs. */
  String fingerprint() {
    MessageDigest digest = Hashing.newSha256();
    for (byte[] file : new byte[][] {certificate, privateKey, authorities}) {
      digest.update(Hashing.sha256(file));
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /** People keep the certificates of a file in any order: the own one is that of the key. */
  TlsIdentity identity() {
    var certificates = Pem.certificates("certificate", files.certificate(), certificate);
    var trusted = Pem.certificates("CA", files.authorities(), authorities);
    IllegalArgumentException unreadable = null;
    boolean readable = false;
    for (X509Certificate own : certificates) {
      try {
        for (PrivateKey key : Pem.privateKeys("private key", files.privateKey(), privateKey, own)) {
          TlsIdentity identity = new TlsIdentity(chain(own, certificates), key, trusted);
          if (identity.belongsTogether()) {
            return identity;
          }
        }
        readable = true;
      } catch (IllegalArgumentException e) {
        unreadable = e;
      }
    }
    if (unreadable != null && !readable) {
      throw unreadable;
    }
    throw new IllegalArgumentException(
        "the private key "
            + files.privateKey()
            + " does not match the certificate "
            + files.certificate());
  }

  /** A certificate, then the one of whoever signed it, and so on, as TLS wants them. */
  private static List<X509Certificate> chain(X509Certificate own, List<X509Certificate> all) {
    List<X509Certificate> chain = new ArrayList<>(List.of(own));
    Optional<X509Certificate> next = Optional.of(own);
    while (next.isPresent()) {
      X509Certificate last = next.get();
      next =
          all.stream().filter(each -> !chain.contains(each) && isSignedBy(last, each)).findFirst();
      next.ifPresent(chain::add);
    }
    return chain;
  }

  private static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
    try {
      if (!certificate.getIssuerX500Principal().equals(authority.getSubjectX500Principal())) {
        return false;
      }
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (InvalidKeyException | SignatureException e) {
      return false; // Another authority of the same name.
    } catch (GeneralSecurityException e) {
      return true; // Others may know the algorithm.
    }
  }

  @Override
  public void close() {
    // The key may stand in any of them, beside the certificate.
    for (byte[] file : new byte[][] {certificate, privateKey, authorities}) {
      Arrays.fill(file, (byte) 0);
    }
  }
}
