// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options of {@code init} for a cluster on real hosts. */
final class HostOptions {
  private static final int MAX_SETTINGS_BYTES = 1 << 20;
  private static final List<String> OF_A_NEW_CLUSTER =
      List.of("--name", "--ceremony", "--settings", "--witness", "--csr");

  @Option(
      names = "--host",
      paramLabel = "HOST[@ZONE]",
      split = ",",
      description =
          "Writes a bundle for a production node on this host; repeat for each. In the DIR of such"
              + " a cluster, it adds a node.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "With --host: the name of the cluster. Default: production.")
  private String name = "production";

  @Option(
      names = "--ceremony",
      converter = FileOption.class,
      paramLabel = "DIR",
      description =
          "With --host: where unseal-key.pem and recovery.pem are, from 'quorumkeep ceremony'.")
  private @Nullable Path ceremony;

  @Option(
      names = "--settings",
      converter = FileOption.class,
      paramLabel = "FILE",
      description =
          "With --host: sections of node.yaml for all nodes, such as audit, seal and issuers.")
  private @Nullable Path settings;

  @Option(
      names = "--witness",
      paramLabel = "HOST",
      description = "With --host: also writes a TLS certificate for a witness on this host.")
  private String witness = "";

  @Option(
      names = "--shared-name",
      paramLabel = "HOST",
      split = ",",
      description =
          "With --host or --renew: adds a name to all server certificates, such as that of a"
              + " load balancer.")
  private List<String> sharedNames = new ArrayList<>();

  @Option(
      names = "--csr",
      description = "With --host: writes requests for your own CAs, instead of creating CAs.")
  private boolean requestsCertificates;

  @Option(
      names = "--renew",
      description = "Replaces the keys and certificates in the bundles in DIR.")
  private boolean renew;

  /** Whether the command is about a cluster on real hosts. */
  boolean applyTo(Path directory, ParseResult given) {
    return !hosts.isEmpty()
        || renew
        || !sharedNames.isEmpty()
        || OF_A_NEW_CLUSTER.stream().anyMatch(given::hasMatchedOption)
        || exists(directory);
  }

  /** Creates the cluster, or changes the one in the directory. */
  void run(Path directory, ParseResult given, List<String> clients, Consumer<String> messages)
      throws IOException {
    refuse(
        given,
        Stream.of("--nodes", "--shares", "--threshold"),
        "is only for a development cluster");
    HostBundles bundles;
    if (exists(directory)) {
      refuse(
          given,
          Stream.concat(OF_A_NEW_CLUSTER.stream(), Stream.of("--trust-domain", "--port")),
          "is only for a new cluster, and " + directory + " contains one");
      if (hosts.isEmpty() && clients.isEmpty() && !renew) {
        throw new IllegalArgumentException(
            directory + " already contains a cluster; specify --host, --client or --renew");
      }
      Inventory inventory = Inventory.read(directory).withSharedNames(parsedSharedNames());
      bundles = new HostBundles(directory, inventory, messages);
      if (renew) {
        bundles.renew();
        inventory.write(directory);
      } else {
        refuse(given, Stream.of("--shared-name"), "needs --renew for a cluster that exists");
      }
      for (Inventory.Host host : parsedHosts()) {
        bundles.addNode(host);
      }
    } else {
      bundles = create(directory, given, messages);
    }
    for (String client : clients) {
      bundles.addClient(client);
    }
  }

  private HostBundles create(Path directory, ParseResult given, Consumer<String> messages)
      throws IOException {
    refuse(
        given,
        Stream.of("--renew"),
        "needs the --directory of a cluster that was made with --host");
    if (hosts.isEmpty()
        || ceremony == null
        || !given.hasMatchedOption("--trust-domain")
        || !given.hasMatchedOption("--directory")) {
      throw new IllegalArgumentException(
          "a production cluster needs --directory, --trust-domain, --host and --ceremony; run"
              + " 'quorumkeep ceremony' first");
    }
    if (!name.matches("[\\w.-]+")) {
      throw new IllegalArgumentException("--name takes letters, digits, \".\", \"_\" and \"-\"");
    }
    Inventory inventory =
        new Inventory(
            name,
            given.matchedOptionValue("--trust-domain", ""),
            given.commandSpec().findOption("--port").<Integer>getValue(),
            parsedHosts(),
            hosts.size(),
            witness.isEmpty() ? "" : Inventory.Host.parse(witness).address(),
            requestsCertificates,
            parsedSharedNames());
    HostBundles bundles = new HostBundles(directory, inventory, messages);
    bundles.create(
        ceremony,
        settings == null ? "" : SavedText.of(FileOption.read(settings, MAX_SETTINGS_BYTES)));
    return bundles;
  }

  private List<Inventory.Host> parsedHosts() {
    return hosts.stream().map(Inventory.Host::parse).toList();
  }

  private List<String> parsedSharedNames() {
    for (String shared : sharedNames) {
      if (!Inventory.Host.parse(shared).zone().isEmpty()) {
        throw new IllegalArgumentException("--shared-name takes no zone");
      }
    }
    return sharedNames;
  }

  private static boolean exists(Path directory) {
    return Files.exists(directory.resolve(Inventory.FILE));
  }

  private static void refuse(ParseResult given, Stream<String> options, String why) {
    options
        .filter(given::hasMatchedOption)
        .findFirst()
        .ifPresent(
            option -> {
              throw new IllegalArgumentException(option + " " + why);
            });
  }
}
