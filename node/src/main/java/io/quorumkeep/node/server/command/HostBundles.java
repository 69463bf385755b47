// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.crypto.bc.ProductionPki;
import io.quorumkeep.node.runtime.config.ConfigException;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.tls.Pem;
import io.quorumkeep.tls.TlsIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a cluster on real hosts: a bundle for each node, for the witness and for each
 * client, and the CAs, which go to no host. All bundles follow from the inventory, so one that was
 * given away can be written again.
 */
final class HostBundles {
  /**
   * The hashes of all that was written here. With them, {@code install} tells an update from a step
   * back.
   */
  private static final String HISTORY = "history.sha256";

  private final Path directory;
  private final Consumer<String> messages;
  private final ProductionPki pki;
  private final Inventory inventory;
  private final SharedFiles shared;
  private final Set<String> history = new LinkedHashSet<>();

  HostBundles(Path directory, Inventory inventory, SharedFiles shared, Consumer<String> messages) {
    this.directory = directory;
    this.inventory = inventory;
    this.shared = shared;
    this.messages = messages;
    this.pki =
        new ProductionPki(
            inventory.requestsCertificates() ? null : directory.resolve("ca"),
            inventory.trustDomain());
  }

  /** Writes a new cluster, or nothing. */
  void create() throws IOException {
    NewDirectory.fill(
        directory,
        () -> {
          NewDirectory.write(directory.resolve("access.yaml"), new BundleFiles(inventory).access());
          pki.createCas();
          update(Set.copyOf(inventory.bundles()), null);
        });
    messages.accept(
        inventory.requestsCertificates()
            ? "have each .csr signed, save the result as the .pem of the same name, and add"
                + " client-ca.pem and cluster-ca.pem"
            : "keep " + directory.resolve("ca") + " offline: its keys can issue any identity");
  }

  /** Notes what is in the directory before a change. Release 0.4 kept no history. */
  void recordHistory() throws IOException {
    if (Files.notExists(directory.resolve(HISTORY))) {
      shared.publicKeys().values().forEach(text -> history.add(hashOf(text)));
      inventory
          .living()
          .forEach(index ->
              history.add(hashOf(new BundleFiles(inventory).nodeConfig(index, shared.settings()))));
      inventory
          .clients()
          .forEach(name -> history.add(hashOf(new BundleFiles(inventory).clientSettings(name))));
      writeHistory(directory);
    }
  }

  /** Issues some bundles, and brings the other ones up to date. It checks its input first. */
  void update(Set<String> toIssue, ProductionPki.@Nullable CaStep step) throws IOException {
    if (Files.exists(directory.resolve(HISTORY))) {
      history.addAll(Files.readAllLines(directory.resolve(HISTORY)));
    }
    requireNoFormerKey();
    requireValidSettings();
    if (!toIssue.isEmpty()) {
      pki.requireCas();
    }
    List<Path> formerCas = step == null ? List.of() : pki.replaceCas(step);
    Set<String> earlier = Set.copyOf(history);
    List<String> replaced = write(directory, shared.publicKeys());
    if (replaced.size() == 1) {
      messages.accept(
          "warning: only " + replaced.get(0) + " is new, and a holder has a share of both keys");
    }
    NewDirectory.write(directory.resolve(SharedFiles.SETTINGS), shared.settings());
    inventory.write(directory);
    for (String name : inventory.bundles()) {
      Path bundle = directory.resolve(name);
      if (Files.exists(bundle)) {
        update(name, toIssue.contains(name));
      } else if (toIssue.contains(name) || isOutdatedNode(name, earlier)) {
        NewDirectory.fill(bundle, () -> update(name, toIssue.contains(name)));
        if (!toIssue.contains(name)) {
          messages.accept(
              bundle + " has a new configuration, and leaves the certificates as they are");
        }
      } else {
        messages.accept(bundle + " is not here; to write it again, use --renew --only " + name);
      }
    }
    if (step == ProductionPki.CaStep.DROP) {
      formerCas.forEach(
          ca -> messages.accept("once all are installed, run: quorumkeep trust retire " + ca));
    }
  }

  private boolean isOutdatedNode(String name, Set<String> earlier) {
    return name.startsWith("node-")
        && filesOfNode(indexOf(name)).values().stream()
            .anyMatch(text -> !earlier.contains(hashOf(text)));
  }

  private int indexOf(String node) {
    return inventory.living().get(inventory.bundles().indexOf(node));
  }

  private Map<String, String> filesOfNode(int index) {
    SortedMap<String, String> files = shared.publicKeys();
    files.put("node.yaml", new BundleFiles(inventory).nodeConfig(index, shared.settings()));
    return files;
  }

  private void update(String name, boolean issues) throws IOException {
    Path bundle = directory.resolve(name);
    String stem = String.valueOf(bundle.getFileName());
    String owner = inventory.witness();
    List<String> changed = List.of();
    if (name.startsWith(Inventory.CLIENTS)) {
      owner = inventory.principal(stem);
      if (issues) {
        pki.issueClient(bundle, stem);
      }
      changed =
          write(bundle, Map.of("client.env", new BundleFiles(inventory).clientSettings(stem)));
    } else if (!name.equals(Inventory.WITNESS)) {
      int index = indexOf(name);
      owner = inventory.hosts().get(index).address();
      stem = "peer";
      if (issues) {
        pki.issueNode(bundle, name, List.of(owner), inventory.sharedNames());
      }
      changed = write(bundle, filesOfNode(index));
      writeHistory(bundle);
    } else if (issues) {
      pki.issueWitness(bundle, owner);
    }
    if (issues) {
      messages.accept(
          bundle
              + " is for "
              + owner
              + (inventory.requestsCertificates()
                  ? ", and has a request to sign"
                  : ", until "
                      + TlsIdentity.firstEnd(
                          Pem.certificates("certificate", bundle.resolve(stem + ".pem")))));
    }
    if (!changed.isEmpty()) {
      messages.accept(bundle + " has a new " + String.join(", ", changed));
    }
  }

  /**
   * Returns the files that it replaced. One that may have been edited by hand is kept beside the
   * new one.
   */
  private List<String> write(Path folder, Map<String, String> files) throws IOException {
    List<String> replaced = new ArrayList<>();
    for (var each : files.entrySet()) {
      Path file = folder.resolve(each.getKey());
      String before = Files.exists(file) ? Files.readString(file) : each.getValue();
      if (!before.equals(each.getValue())) {
        boolean isUnknown = !history.contains(hashOf(before));
        if (isUnknown) {
          NewDirectory.write(folder.resolve(each.getKey() + ".before"), before);
        }

        replaced.add(
            each.getKey() + (isUnknown ? " (compare it with " + each.getKey() + ".before)" : ""));
      }
      history.add(hashOf(each.getValue()));
      writeHistory(directory);
      NewDirectory.write(file, each.getValue());
    }
    return replaced;
  }

  private void writeHistory(Path folder) throws IOException {
    Fsync.replace(
        folder.resolve(HISTORY),
        (String.join("\n", history) + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  private static String hashOf(String text) {
    return HexFormat.of().formatHex(Hashing.sha256(text.getBytes(StandardCharsets.UTF_8)));
  }

  private void requireNoFormerKey() throws IOException {
    for (var each : shared.publicKeys().entrySet()) {
      Path file = directory.resolve(each.getKey());
      if (history.contains(hashOf(each.getValue()))
          && Files.exists(file)
          && !Files.readString(file).equals(each.getValue())) {
        throw new IllegalArgumentException(
            "this " + each.getKey() + " was replaced before; run a new 'quorumkeep ceremony'");
      }
    }
  }

  /**
   * Files that exist only on the host, or that a CA has yet to issue, are left to {@code doctor}.
   */
  private void requireValidSettings() throws IOException {
    Path config = Files.createTempFile(directory, "node", ".yaml");
    try {
      for (int index : inventory.living()) {
        Files.writeString(config, new BundleFiles(inventory).nodeConfig(index, shared.settings()));
        requireValid(config);
      }
    } finally {
      Files.deleteIfExists(config);
    }
  }

  private static void requireValid(Path config) {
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
