// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import io.quorumkeep.common.Fsync;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Writes the configuration files of a new cluster into one directory, beside the file that protects
 * the root keys and the directory {@code pki} that {@code CertificateDirectory} lays out.
 */
public final class ConfigWriter {
  private final Path directory;
  private final NodeConfig.Cluster cluster;
  private final List<NodeConfig.Member> members;
  private final Protection protection;

  /** What protects the root keys. */
  public enum Protection {
    PASSPHRASE("passphraseFile", "passphrase"),
    UNSEAL_KEY("unsealKey", "unseal-key.pem");

    private final String key;
    private final String file;

    Protection(String key, String file) {
      this.key = key;
      this.file = file;
    }

    /** Its file, beside the configurations. */
    public String file() {
      return file;
    }
  }

  public ConfigWriter(
      Path directory,
      NodeConfig.Cluster cluster,
      List<NodeConfig.Member> members,
      Protection protection) {
    this.protection = protection;
    this.directory = directory;
    this.cluster = cluster;
    this.members = List.copyOf(members);
  }

  /**
   * Writes {@code NAME.yaml} for one node, which {@link ConfigReader} accepts as it is.
   *
   * @param node the name of a member
   * @param operations where health and metrics are served
   * @throws ConfigException if the file exists or cannot be written
   */
  public void write(String node, HostAndPort operations) {
    Path file = directory.resolve(node + ".yaml");
    try {
      Fsync.createDirectories(directory);
      Files.writeString(file, text(node, operations), StandardOpenOption.CREATE_NEW);
      Fsync.forceWithName(file);
    } catch (FileAlreadyExistsException e) {
      throw new ConfigException(
          "configuration " + file, List.of("the file exists and will not be overwritten"));
    } catch (IOException e) {
      throw new ConfigException(
          "configuration " + file, List.of("the file cannot be written: " + e.getMessage()));
    }
  }

  private String text(String node, HostAndPort operations) {
    return String.format(
        Locale.ROOT,
        """
        # One node of a Quorumkeep cluster. docs/reference/configuration.md explains every key.
        # Relative paths start from this file's directory.
        node: "%1$s"
        cluster:
          name: "%2$s"
          trustDomain: "%3$s"
        dataDirectory: "data/%1$s"
        # The first members; the same on every node.
        members:
        %4$sclient:
          certificate: "pki/nodes/%1$s/server.pem"
          privateKey: "pki/nodes/%1$s/server.key"
          clientCa: "pki/client-ca.pem"
        grpc:
          refuseBearerTokens: true
        peer:
          certificate: "pki/nodes/%1$s/peer.pem"
          privateKey: "pki/nodes/%1$s/peer.key"
          clusterCa: "pki/cluster-ca.pem"
        operations:
          listen: "%5$s"
        seal:
          %6$s: "%7$s"
        # Who may do everything in a new cluster. Ignored once it exists.
        bootstrap:
          admin: "spiffe://%3$s/admin"
        # Who can open images of mirrored keys; see docs/guides/escrow.md.
        archive:
          recipients:
            - "pki/recovery.pem"
        """,
        node,
        cluster.name(),
        cluster.trustDomain(),
        members.stream().map(ConfigWriter::text).collect(Collectors.joining()),
        operations,
        protection.key,
        protection.file);
  }

  private static String text(NodeConfig.Member member) {
    return String.format(
        Locale.ROOT,
        """
          - node: "%s"
            peerAddress: "%s"
            clientAddress: "%s"
        """,
        member.node(),
        member.peerAddress(),
        member.clientAddress());
  }
}
