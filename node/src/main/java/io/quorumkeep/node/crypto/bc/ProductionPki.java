// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.node.crypto.bc.CertificateBuilder.Profile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Issues the certificates of a cluster on real hosts, or requests for another CA. The keys of its
 * CAs stay in a directory of their own, and go to no host. Files of an earlier issue are replaced.
 */
public final class ProductionPki {
  public static final Duration LEAF_VALIDITY = Duration.ofDays(365);

  private static final Duration CA_VALIDITY = Duration.ofDays(3_650);
  private static final String CLUSTER_CA = "cluster-ca";
  private static final String CLIENT_CA = "client-ca";

  private final CertificateBuilder pki =
      new CertificateBuilder(Clock.systemUTC(), CA_VALIDITY, LEAF_VALIDITY);
  private final @Nullable Path authorities;
  private final String trustDomain;

  /** Without a directory for its CAs, this writes requests instead of certificates. */
  public ProductionPki(@Nullable Path authorities, String trustDomain) {
    NodeIdentity.requireTrustDomain(trustDomain);
    this.authorities = authorities;
    this.trustDomain = trustDomain;
  }

  /** Does nothing if another CA issues the certificates. */
  public void createCas() throws IOException {
    if (authorities == null) {
      return;
    }
    Fsync.createDirectories(authorities);
    PemFiles.write(
        authorities.resolve(CLUSTER_CA),
        pki.authority(trustDomain, "Quorumkeep production cluster CA"));
    PemFiles.write(
        authorities.resolve(CLIENT_CA),
        pki.authority(trustDomain, "Quorumkeep production client CA"));
  }

  /**
   * Writes {@code peer.*}, {@code server.*} and both CA certificates. Only clients see the shared
   * names.
   */
  public void issueNode(Path bundle, String name, List<String> hosts, List<String> sharedNames)
      throws IOException {
    NodeIdentity node = new NodeIdentity(trustDomain, name, hosts);
    issue(bundle.resolve("peer"), CLUSTER_CA, Profile.ofPeer(node));
    issue(
        bundle.resolve("server"),
        CLIENT_CA,
        Profile.ofServer(
            new NodeIdentity(
                trustDomain,
                name,
                Stream.concat(hosts.stream(), sharedNames.stream()).distinct().toList())));
  }

  /** Writes {@code witness.*}, a server certificate, and the client CA's. */
  public void issueWitness(Path bundle, String host) throws IOException {
    issue(
        bundle.resolve("witness"),
        CLIENT_CA,
        Profile.ofServer(new NodeIdentity(trustDomain, "witness", List.of(host))));
  }

  /** Writes {@code NAME.*} and the client CA's certificate. */
  public void issueClient(Path bundle, String name) throws IOException {
    NodeIdentity.requireName(name);
    issue(bundle.resolve(name), CLIENT_CA, Profile.ofClient(new ClientIdentity(trustDomain, name)));
  }

  private void issue(Path stem, String authority, Profile profile) throws IOException {
    Fsync.createDirectories(Objects.requireNonNull(stem.toAbsolutePath().getParent()));
    if (authorities == null) {
      pki.request(stem, profile);
      return;
    }
    Path ca = authorities.resolve(authority);
    PemFiles.write(stem, pki.leaf(PemFiles.read(ca), profile));
    Files.copy(
        PemFiles.certificateFile(ca),
        PemFiles.certificateFile(stem.resolveSibling(authority)),
        StandardCopyOption.REPLACE_EXISTING);
  }
}
