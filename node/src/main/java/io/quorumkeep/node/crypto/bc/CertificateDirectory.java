// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.common.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Lays a cluster's certificates out in a directory:
 *
 * <pre>
 *   cluster-ca.pem, cluster-ca.key      the authority of the peer plane
 *   client-ca.pem, client-ca.key        the authority of clients and of the servers they talk to
 *   nodes/NAME/peer.pem, peer.key       a node on the peer plane
 *   nodes/NAME/server.pem, server.key   a node on the client plane
 *   clients/NAME.pem, NAME.key          a client
 *   recovery.pem, recovery.key          a recovery recipient of the archive
 * </pre>
 *
 * <p>Nodes and clients can be added later, as long as the CAs' keys are there; take those away when
 * no more are to be made. Nothing that exists is overwritten: everything is checked before anything
 * is written.
 */
public final class CertificateDirectory {
  private final Path directory;
  private final DevelopmentPki pki;

  /** Writes to {@code directory}, which is made when it is needed. */
  public CertificateDirectory(Path directory, DevelopmentPki pki) {
    this.directory = directory;
    this.pki = pki;
  }

  /**
   * Makes both CAs of a new cluster.
   *
   * @throws PkiException if one exists, or a file cannot be written
   */
  public void createCas(String trustDomain) {
    NodeIdentity.requireTrustDomain(trustDomain);
    prepare(clusterCa(), clientCa());
    PemFiles.write(clusterCa(), pki.authority(trustDomain, DevelopmentPki.CLUSTER_CA));
    PemFiles.write(clientCa(), pki.authority(trustDomain, DevelopmentPki.CLIENT_CA));
  }

  /** Whether the CAs are here, with their keys. */
  public boolean hasCas() {
    return Files.exists(PemFiles.keyFile(clusterCa()))
        && Files.exists(PemFiles.keyFile(clientCa()));
  }

  /** The trust domain for which the CAs were made. */
  public String trustDomain() {
    return DevelopmentPki.trustDomainOf(PemFiles.read(clientCa()));
  }

  /**
   * Makes a node's two certificates.
   *
   * @param name the node's name for life: 1 to 63 of a-z, 0-9 and "-"
   * @param hosts by which it is reached, beside localhost and 127.0.0.1
   * @throws PkiException if the CAs are missing, or as {@link #createCas}
   */
  public void addNode(String name, String... hosts) {
    NodeIdentity node = new NodeIdentity(trustDomain(), name, List.of(hosts));
    Path peer = directory.resolve("nodes").resolve(name).resolve("peer");
    Path server = peer.resolveSibling("server");
    prepare(peer, server);
    PemFiles.write(peer, pki.peer(PemFiles.read(clusterCa()), node));
    PemFiles.write(server, pki.server(PemFiles.read(clientCa()), node));
  }

  /**
   * Makes a client's certificate.
   *
   * @param name of its files, and the path of its SPIFFE id: 1 to 63 of a-z, 0-9 and "-"
   * @return the SPIFFE id, in the trust domain of the CAs
   * @throws PkiException if the CAs are missing, or as {@link #createCas}
   */
  public String addClient(String name) {
    NodeIdentity.requireName(name);
    ClientIdentity client = new ClientIdentity(trustDomain(), name);
    Path stem = directory.resolve("clients").resolve(name);
    prepare(stem);
    PemFiles.write(stem, pki.client(PemFiles.read(clientCa()), client));
    return client.spiffeId();
  }

  /**
   * Makes a recovery recipient, whose key opens every image of the archive. For development: in
   * production that key is made elsewhere, and shared out.
   *
   * @throws PkiException as {@link #addClient}
   */
  public void createRecoveryKey() {
    Path recovery = directory.resolve("recovery");
    prepare(recovery);
    PemFiles.write(recovery, pki.recovery(trustDomain()));
  }

  private Path clusterCa() {
    return directory.resolve("cluster-ca");
  }

  private Path clientCa() {
    return directory.resolve("client-ca");
  }

  private static void prepare(Path... stems) {
    List<Path> there = new ArrayList<>();
    for (Path stem : stems) {
      for (Path file : List.of(PemFiles.certificateFile(stem), PemFiles.keyFile(stem))) {
        if (Files.exists(file)) {
          there.add(file);
        }
      }
    }
    if (!there.isEmpty()) {
      throw new PkiException("not overwritten, because they exist: " + there);
    }
    for (Path stem : stems) {
      try {
        Fsync.createDirectories(Objects.requireNonNull(stem.toAbsolutePath().getParent()));
      } catch (IOException e) {
        throw new PkiException("cannot create the directory of " + stem, e);
      }
    }
  }
}
