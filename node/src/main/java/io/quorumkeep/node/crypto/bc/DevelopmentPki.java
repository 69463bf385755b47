// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.bc.CertificateBuilder.Profile;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;

/**
 * Makes the certificates of {@code quorumkeep init}: EC P-256, signed with ECDSA and SHA-256.
 *
 * <p>There are two CAs. The cluster CA certifies the peer plane alone. The client CA certifies
 * clients, and the servers they talk to; the extended key usage keeps the two apart, so a client
 * cannot pose as a server. A node accepts certificates from any other CA too.
 */
public final class DevelopmentPki {
  static final String CLUSTER_CA = "Quorumkeep cluster CA";
  static final String CLIENT_CA = "Quorumkeep client CA";

  private final CertificateBuilder certificates;

  /**
   * Makes certificates that are valid from now, less five minutes for clocks that disagree.
   *
   * @param caValidity how long a CA is valid
   * @param leafValidity how long a node's or client's certificate is valid
   */
  public DevelopmentPki(Clock clock, Duration caValidity, Duration leafValidity) {
    certificates = new CertificateBuilder(clock, caValidity, leafValidity);
  }

  /** A new CA that certifies leaves only and signs itself. */
  public CertifiedKey authority(String trustDomain, String commonName) {
    return certificates.authority(trustDomain, commonName);
  }

  /** A recovery recipient of the archive: it certifies nothing and agrees on keys only. */
  public CertifiedKey recovery(String trustDomain) {
    return certificates.recovery(trustDomain);
  }

  /** A node's certificate for the peer plane, where it is both client and server. */
  public CertifiedKey peer(CertifiedKey clusterCa, NodeIdentity node) {
    return certificates.leaf(clusterCa, Profile.ofPeer(node));
  }

  /** A node's certificate for the client plane, where it is a server only. */
  public CertifiedKey server(CertifiedKey clientCa, NodeIdentity node) {
    return certificates.leaf(clientCa, Profile.ofServer(node));
  }

  /** A client's certificate: one URI and nothing else. */
  public CertifiedKey client(CertifiedKey clientCa, ClientIdentity client) {
    return certificates.leaf(clientCa, Profile.ofClient(client));
  }

  /** Whether a CA or a recovery certificate is one of a development cluster, by its subject. */
  public static boolean isForDevelopment(X509Certificate certificate) {
    X500Name subject = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    return subject.getRDNs(BCStyle.O).length == 1
        && Arrays.stream(subject.getRDNs(BCStyle.CN))
            .map(name -> IETFUtils.valueToString(name.getFirst().getValue()))
            .anyMatch(Set.of(CLUSTER_CA, CLIENT_CA, CertificateBuilder.RECOVERY)::contains);
  }

  /** The trust domain that a CA was made for: the organisation in its subject. */
  static String trustDomainOf(CertifiedKey authority) {
    X500Name subject =
        X500Name.getInstance(authority.certificate().getSubjectX500Principal().getEncoded());
    return IETFUtils.valueToString(subject.getRDNs(BCStyle.O)[0].getFirst().getValue());
  }
}
