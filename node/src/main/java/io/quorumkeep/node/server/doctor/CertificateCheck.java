// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** The certificates of both planes: whether they can be read, fit together, last and name hosts. */
record CertificateCheck(NodeConfig config, Instant now) implements Doctor.Check {
  private static final String RENEW =
      "install a renewed certificate and its key; the node reloads them without a restart";

  @Override
  public List<Finding> findings() {
    NodeConfig.ClientPlane client = config.client();
    NodeConfig.PeerPlane peer = config.peer();
    List<Finding> findings = new ArrayList<>();
    findings.addAll(
        examine(
            "client plane",
            new TlsFiles(client.certificate(), client.privateKey(), client.clientCa()),
            config.self().clientAddress().host()));
    findings.addAll(
        examine(
            "peer plane",
            new TlsFiles(peer.certificate(), peer.privateKey(), peer.clusterCa()),
            config.self().peerAddress().host()));
    return findings;
  }

  private List<Finding> examine(String plane, TlsFiles files, String host) {
    TlsIdentity identity;
    try {
      identity = files.read();
    } catch (IllegalArgumentException e) {
      return List.of(
          Finding.broken(
              plane,
              String.valueOf(e.getMessage()),
              "see docs/reference/configuration.md#certificates"));
    }
    List<Finding> findings = new ArrayList<>();
    findings.add(life(plane, "certificate", identity.certificate(), RENEW));
    for (X509Certificate authority : identity.authorities()) {
      findings.add(
          life(
              plane,
              "CA " + authority.getSubjectX500Principal(),
              authority,
              "add its successor to the file first;"
                  + " see docs/operations/operations.md#certificates"));
    }
    if (!names(identity.certificate(), host)) {
      findings.add(
          Finding.broken(
              plane,
              "the certificate does not name " + host + ", which others use to reach this node",
              "issue it with that subject alternative name"));
    }
    return List.copyOf(findings);
  }

  /** By shares of a life, so that it fits certificates of a day as well as those of a year. */
  private Finding life(String plane, String what, X509Certificate certificate, String repair) {
    Instant begin = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    Duration life = Duration.between(begin, end);
    Duration left = Duration.between(now, end);
    String text = what + " expires at " + end;
    if (now.isBefore(begin)) {
      return Finding.broken(
          plane, what + " is not valid before " + begin, "correct the clock, or wait");
    }
    if (left.isNegative()) {
      return Finding.broken(plane, what + " expired at " + end, repair);
    }
    if (left.compareTo(life.dividedBy(10)) < 0) {
      return Finding.broken(plane, text + ", and 90% of its lifetime has passed", repair);
    }
    return left.compareTo(life.dividedBy(4)) < 0
        ? Finding.notice(plane, text + ", which is soon", repair)
        : Finding.good(plane, text);
  }

  private static boolean names(X509Certificate certificate, String host) {
    String wanted = host.toLowerCase(Locale.ROOT);
    int dot = wanted.indexOf('.');
    String wildcard = dot < 0 ? wanted : "*" + wanted.substring(dot);
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names != null
          && names.stream()
              .map(name -> String.valueOf(name.get(1)).toLowerCase(Locale.ROOT))
              .anyMatch(name -> name.equals(wanted) || name.equals(wildcard));
    } catch (CertificateParsingException e) {
      return false;
    }
  }
}
