// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.crypto.bc.ProductionPki;
import io.quorumkeep.node.crypto.bc.RecoveryCertificates;
import io.quorumkeep.node.keys.seal.UnsealKey;
import io.quorumkeep.node.runtime.config.ConfigException;
import io.quorumkeep.node.runtime.config.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The directory of a cluster on real hosts: a bundle for each node, for the witness and for each
 * client, and the CAs, which go to no host.
 */
final class HostBundles {
  private static final String SETTINGS = "settings.yaml";
  private static final String CLIENTS = "clients";
  private static final String WITNESS = "witness";
  private static final List<String> PUBLIC_KEYS =
      List.of(CeremonyCommand.UNSEAL_KEY, CeremonyCommand.RECOVERY_CERTIFICATE);

  private final Path directory;
  private final Consumer<String> messages;
  private final ProductionPki pki;
  private Inventory inventory;

  HostBundles(Path directory, Inventory inventory, Consumer<String> messages) {
    this.directory = directory;
    this.inventory = inventory;
    this.messages = messages;
    this.pki =
        new ProductionPki(
            inventory.requestsCertificates() ? null : directory.resolve("ca"),
            inventory.trustDomain());
  }

  /** Writes a new cluster, or nothing. */
  void create(Path ceremony, String settings) throws IOException {
    var unusedKey = UnsealKey.read(ceremony.resolve(CeremonyCommand.UNSEAL_KEY));
    var unusedCertificate =
        RecoveryCertificates.read(
            List.of(ceremony.resolve(CeremonyCommand.RECOVERY_CERTIFICATE)), Instant.now());
    NewDirectory.fill(
        directory,
        () -> {
          for (String file : PUBLIC_KEYS) {
            NewDirectory.write(directory.resolve(file), Files.readString(ceremony.resolve(file)));
          }
          NewDirectory.write(directory.resolve(SETTINGS), settings);
          NewDirectory.write(directory.resolve("access.yaml"), new BundleFiles(inventory).access());
          pki.createCas();
          for (int index = 0; index < inventory.hosts().size(); index++) {
            writeNode(index);
          }
          issueWitness();
          for (String client : List.of("admin", "approver", "backup")) {
            addClient(client);
          }
          inventory.write(directory);
        });
    messages.accept(
        inventory.requestsCertificates()
            ? "have each .csr signed, save the result as the .pem of the same name, and add"
                + " client-ca.pem and cluster-ca.pem"
            : "keep " + directory.resolve("ca") + " offline: its keys can issue any identity");
  }

  /** Writes the bundle of a node that joins. */
  void addNode(Inventory.Host host) throws IOException {
    inventory = inventory.with(host);
    int index = inventory.hosts().size() - 1;
    writeNode(index);
    inventory.write(directory);
    messages.accept(
        "before you start it, run: quorumkeep cluster member add " + Inventory.nodeName(index));
  }

  void addClient(String name) throws IOException {
    if (!name.matches("[a-z0-9][a-z0-9-]*")) {
      throw new IllegalArgumentException("a client's name has only a-z, 0-9 and \"-\"");
    }
    Path bundle = directory.resolve(CLIENTS).resolve(name);
    NewDirectory.fill(
        bundle,
        () -> {
          pki.issueClient(bundle, name);
          NewDirectory.write(
              bundle.resolve("client.env"), new BundleFiles(inventory).clientSettings(name));
        });
    messages.accept(bundle + " is for " + inventory.principal(name));
  }

  /** Renews the certificates of the bundles that are still there. Repeat it if it fails. */
  void renew() throws IOException {
    for (int index = 0; index < inventory.hosts().size(); index++) {
      if (Files.isDirectory(directory.resolve(Inventory.nodeName(index)))) {
        issueNode(index);
      }
    }
    issueWitness();
    try (Stream<Path> clients = Files.list(directory.resolve(CLIENTS))) {
      for (Path bundle : clients.filter(Files::isDirectory).sorted().toList()) {
        pki.issueClient(bundle, String.valueOf(bundle.getFileName()));
      }
    }
    messages.accept(
        (inventory.requestsCertificates() ? "have each new .csr signed, then install" : "install")
            + " the new .pem and .key files on each host; nodes reload them without a restart");
  }

  private void writeNode(int index) throws IOException {
    Path bundle = directory.resolve(Inventory.nodeName(index));
    NewDirectory.fill(
        bundle,
        () -> {
          issueNode(index);
          for (String file : PUBLIC_KEYS) {
            NewDirectory.write(bundle.resolve(file), Files.readString(directory.resolve(file)));
          }
          Path config = bundle.resolve("node.yaml");
          NewDirectory.write(
              config,
              new BundleFiles(inventory)
                  .nodeConfig(index, Files.readString(directory.resolve(SETTINGS))));
          validate(config);
        });
    messages.accept(bundle + " is for " + inventory.hosts().get(index).address());
  }

  private void issueNode(int index) throws IOException {
    String name = Inventory.nodeName(index);
    pki.issueNode(
        directory.resolve(name),
        name,
        List.of(inventory.hosts().get(index).address()),
        inventory.sharedNames());
  }

  private void issueWitness() throws IOException {
    if (!inventory.witness().isEmpty()) {
      pki.issueWitness(directory.resolve(WITNESS), inventory.witness());
    }
  }

  /**
   * Files that exist only on the host, or that a CA has yet to issue, are left to {@code doctor}.
   */
  private static void validate(Path config) {
    try {
      var unused = ConfigReader.read(config, Map.of());
    } catch (ConfigException e) {
      List<String> problems = e.problemsOtherThanMissingFiles();
      if (!problems.isEmpty()) {
        throw new IllegalArgumentException(
            "the settings do not work:\n  " + String.join("\n  ", problems), e);
      }
    }
  }
}
