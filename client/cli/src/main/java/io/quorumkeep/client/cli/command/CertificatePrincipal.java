// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.command;

import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.tls.Pem;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.util.Collection;
import java.util.List;
import org.bouncycastle.asn1.x509.GeneralName;

/** Reads the one URI name of a certificate, as the nodes do. */
public final class CertificatePrincipal {
  private CertificatePrincipal() {}

  public static String of(Path file) {
    Collection<List<?>> names;
    try {
      names = Pem.certificates("the certificate", file).get(0).getSubjectAlternativeNames();
    } catch (CertificateParsingException e) {
      throw new UsageException(file + " has malformed SANs", e);
    }
    List<String> uris =
        (names == null ? List.<List<?>>of() : names)
            .stream()
                .filter(name -> name.get(0).equals(GeneralName.uniformResourceIdentifier))
                .map(name -> String.valueOf(name.get(1)))
                .toList();
    if (uris.size() != 1) {
      throw new UsageException(
          file + " does not identify a principal; it must have exactly one URI SAN");
    }
    return uris.get(0);
  }
}
