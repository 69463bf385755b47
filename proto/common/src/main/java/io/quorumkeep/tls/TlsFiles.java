// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import java.nio.file.Path;

/**
 * Where an identity stands.
 *
 * <p>PEM or DER. A file may hold more than what it is read for, such as certificate and key in one.
 *
 * @param certificate the certificate and what leads to its CA, in any order
 * @param privateKey its key, not encrypted
 * @param authorities those whose certificates are accepted; during a change of the CA, the old one
 *     and the new one
 */
public record TlsFiles(Path certificate, Path privateKey, Path authorities) {
  /** Reads the files. Throws {@link IllegalArgumentException} that says which is wrong, and how. */
  public TlsIdentity read() {
    try (FileContents contents = FileContents.of(this)) {
      return contents.identity();
    }
  }
}
