// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.crypto.bc.ProductionPki;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options of {@code init} for a cluster on real hosts. */
final class HostOptions {
  private static final List<String> CHANGES =
      List.of(
          "--host", "--renew", "--retire", "--replace-ca", "--ceremony", "--settings", "--witness");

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
          "Where unseal-key.pem and recovery.pem are, from 'quorumkeep ceremony'. In the DIR of"
              + " a cluster, they replace the former ones.")
  private @Nullable Path ceremony;

  @Option(
      names = "--settings",
      converter = FileOption.class,
      paramLabel = "FILE",
      description = "Sections of node.yaml for all nodes, such as audit, seal and issuers.")
  private @Nullable Path settings;

  @Option(
      names = "--witness",
      paramLabel = "HOST",
      description = "Writes a TLS certificate for a witness on this host.")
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
      description = "Replaces the keys and certificates of all bundles in the inventory of DIR.")
  private boolean renew;

  @Option(
      names = "--only",
      paramLabel = "BUNDLE",
      split = ",",
      description = "With --renew: only these, such as node-2 or clients/admin.")
  private List<String> only = new ArrayList<>();

  @Option(
      names = "--retire",
      paramLabel = "BUNDLE",
      split = ",",
      description =
          "Takes a node that has left, or a client, out of the inventory and the other bundles.")
  private List<String> retired = new ArrayList<>();

  @Option(
      names = "--replace-ca",
      paramLabel = "STEP",
      description =
          "Replaces both CAs in three steps: add, switch, drop. Install all bundles after each.")
  private @Nullable String caStep;

  /** Whether the command is about a cluster on real hosts. */
  boolean applyTo(Path directory, ParseResult given) {
    return Stream.concat(CHANGES.stream(), Stream.of("--name", "--csr", "--only", "--shared-name"))
            .anyMatch(given::hasMatchedOption)
        || exists(directory);
  }

  /** Creates the cluster, or changes the one in the directory. */
  void run(Path directory, ParseResult given, List<String> clients, Consumer<String> messages)
      throws IOException {
    refuse(
        given,
        Stream.of("--nodes", "--shares", "--threshold"),
        "is only for a development cluster");
    if (!exists(directory)) {
      if (Files.isDirectory(directory.resolve("pki"))) {
        throw new IllegalArgumentException(
            directory
                + " contains a development cluster, which cannot get further nodes or bundles."
                + " Choose another --directory. To practice scaling, see \"Practice on one"
                + " machine\" in docs/operations/members.md");
      }
      create(directory, given, clients, messages);
      return;
    }
    refuse(
        given,
        Stream.of("--name", "--csr", "--trust-domain", "--port"),
        "is only for a new cluster, and " + directory + " contains one");
    if (!renew) {
      refuse(
          given, Stream.of("--shared-name", "--only"), "needs --renew for a cluster that exists");
    }
    if (!only.isEmpty()) {
      refuse(
          given,
          Stream.of("--shared-name", "--replace-ca"),
          "concerns all bundles, so leave out --only");
    }
    if (clients.isEmpty() && CHANGES.stream().noneMatch(given::hasMatchedOption)) {
      throw new IllegalArgumentException(
          directory
              + " already contains a cluster; specify --client, "
              + String.join(", ", CHANGES));
    }
    change(directory, clients, messages);
  }

  private void change(Path directory, List<String> clients, Consumer<String> messages)
      throws IOException {
    Inventory before = Inventory.read(directory);
    Inventory after = changed(before, clients);
    Set<String> toIssue = new TreeSet<>(after.bundles());
    if (!only.isEmpty() || (!renew && caStep == null)) {
      toIssue.removeAll(before.bundles());
    }
    only.forEach(each -> toIssue.add(after.requireBundle(each)));
    for (String client : clients) {
      String bundle = Inventory.clientBundle(client);
      if (Files.exists(directory.resolve(bundle))) {
        throw new FileAlreadyExistsException(directory.resolve(bundle).toString());
      }
      toIssue.add(bundle);
    }
    if (!witness.isEmpty()) {
      toIssue.add(Inventory.WITNESS);
    }
    Path saved = directory.resolve(SharedFiles.SETTINGS);
    SharedFiles shared =
        SharedFiles.read(
            ceremony == null ? directory : ceremony, settings == null ? saved : settings);
    new HostBundles(directory, before, SharedFiles.read(directory, saved), messages)
        .recordHistory();
    new HostBundles(directory, after, shared, messages).update(toIssue, parsedCaStep());
    for (int index = before.hosts().size(); index < after.hosts().size(); index++) {
      messages.accept(
          "before you start it, run: quorumkeep cluster member add " + Inventory.nodeName(index));
    }
    for (String bundle : retired) {
      String path =
          bundle.startsWith("node-") ? "node/" + bundle : bundle.substring(bundle.indexOf('/') + 1);
      messages.accept(
          "delete "
              + directory.resolve(bundle)
              + (bundle.equals(Inventory.WITNESS)
                  ? ""
                  : ", and run: quorumkeep trust revoke --issued-before now --principal "
                      + after.principal(path)));
    }
    messages.accept(
        (after.requestsCertificates() ? "have each new .csr signed, then install" : "install")
            + " each changed bundle on its host, or give it to its owner");
  }

  private Inventory changed(Inventory before, List<String> clients) {
    Inventory after = before.withSharedNames(parsedSharedNames());
    for (String bundle : retired) {
      after = after.without(bundle);
    }
    if (after.living().isEmpty() && !retired.isEmpty()) {
      throw new IllegalArgumentException("no node would be left; add the new ones first");
    }
    for (Inventory.Host host : parsedHosts()) {
      after = after.with(host);
    }
    for (String client : clients) {
      after = after.withClient(client);
    }
    return witness.isEmpty() ? after : after.withWitness(Inventory.Host.parse(witness).address());
  }

  private void create(
      Path directory, ParseResult given, List<String> clients, Consumer<String> messages)
      throws IOException {
    refuse(
        given,
        Stream.of("--renew", "--only", "--retire", "--replace-ca"),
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
    Inventory empty =
        new Inventory(
            name,
            given.matchedOptionValue("--trust-domain", ""),
            given.commandSpec().findOption("--port").<Integer>getValue(),
            List.of(),
            hosts.size(),
            "",
            requestsCertificates,
            List.of(),
            Inventory.FIRST_CLIENTS,
            List.of(),
            /* refusesBearerTokens= */ true);
    new HostBundles(
            directory, changed(empty, clients), SharedFiles.read(ceremony, settings), messages)
        .create();
  }

  private ProductionPki.@Nullable CaStep parsedCaStep() {
    if (caStep != null && !caStep.matches("add|switch|drop")) {
      throw new IllegalArgumentException("--replace-ca takes add, switch or drop");
    }
    return caStep == null ? null : ProductionPki.CaStep.valueOf(caStep.toUpperCase(Locale.ROOT));
  }

  private List<Inventory.Host> parsedHosts() {
    List<Inventory.Host> parsed = hosts.stream().map(Inventory.Host::parse).toList();
    if (parsed.stream().map(host -> host.address().toLowerCase(Locale.ROOT)).distinct().count()
        < parsed.size()) {
      throw new IllegalArgumentException("--host names a host twice, but each node needs its own");
    }
    return parsed;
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
        .ifPresent(option -> {
          throw new IllegalArgumentException(option + " " + why);
        });
  }
}
