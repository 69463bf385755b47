// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.CertificateDirectory;
import io.quorumkeep.node.crypto.bc.DevelopmentPki;
import io.quorumkeep.node.crypto.bc.PkiException;
import io.quorumkeep.node.keys.seal.UnsealException;
import io.quorumkeep.node.runtime.config.ConfigException;
import io.quorumkeep.node.runtime.config.ConfigWriter;
import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.config.NodeConfig;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Writes the certificates and configurations of a cluster, for development or for real hosts. */
@Command(
    name = "init",
    mixinStandardHelpOptions = true,
    description = {
      "Generates certificates and configuration files: for a local development cluster, or with"
          + " --host for production.",
      "Only --renew overwrites files. Client certificates can be added later with --client."
    })
public final class InitConfigCommand implements Callable<Integer> {
  private static final int WRONG = 1;
  private static final int PORTS_FOR_EACH_NODE = 10;
  private static final int PASSPHRASE_BYTES = 24;
  private static final Duration CA_VALIDITY = Duration.ofDays(365);
  private static final Duration LEAF_VALIDITY = Duration.ofDays(90);

  @Option(
      names = "--directory",
      converter = FileOption.class,
      defaultValue = "quorumkeep-dev",
      paramLabel = "DIR",
      description = "The output directory. Default: ${DEFAULT-VALUE}.")
  private Path directory = Path.of("quorumkeep-dev");

  @Option(
      names = "--nodes",
      defaultValue = "3",
      paramLabel = "N",
      description = "How many nodes, 1 to 9. Default: ${DEFAULT-VALUE}.")
  private int nodes = 3;

  @Option(
      names = "--trust-domain",
      defaultValue = "quorumkeep.local",
      paramLabel = "NAME",
      description = "The SPIFFE trust domain of a new cluster. Default: ${DEFAULT-VALUE}.")
  private String trustDomain = "quorumkeep.local";

  @Option(
      names = "--port",
      defaultValue = "7443",
      paramLabel = "PORT",
      description =
          "The first node's client port. Its peer port is +1, its operations port +2, and each"
              + " further node adds 10. Default: ${DEFAULT-VALUE}.")
  private int port = 7443;

  @Option(
      names = "--shares",
      defaultValue = "0",
      paramLabel = "N",
      description =
          "Protects the cluster with an unseal key split into N shares, and prints the shares"
              + " once. Default: a passphrase in a file.")
  private int shares;

  @Option(
      names = "--threshold",
      defaultValue = "3",
      paramLabel = "K",
      description =
          "How many shares are required to unseal the cluster. Default: ${DEFAULT-VALUE}.")
  private int threshold = 3;

  @Option(
      names = "--client",
      paramLabel = "NAME",
      description =
          "Only adds a client certificate to the cluster in DIR, with the ID"
              + " spiffe://TRUST-DOMAIN/NAME.")
  private List<String> clients = new ArrayList<>();

  @Mixin private HostOptions hosts = new HostOptions();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    ParseResult given = spec.commandLine().getParseResult();
    if (!hosts.applyTo(directory, given)) {
      return forDevelopment();
    }
    try {
      List<String> report = new ArrayList<>();
      hosts.run(directory, given, clients, report::add);
      report.forEach(this::say);
      return 0;
    } catch (IOException e) {
      return refused(FileOption.reason(e));
    } catch (PkiException | UnsealException | IllegalArgumentException e) {
      return refused(String.valueOf(e.getMessage()));
    }
  }

  private int forDevelopment() {
    CertificateDirectory pki =
        new CertificateDirectory(
            directory.resolve("pki"),
            new DevelopmentPki(Clock.systemUTC(), CA_VALIDITY, LEAF_VALIDITY));
    if (nodes < 1 || nodes > 9) {
      return refused("--nodes must be 1 to 9");
    }
    if (shares != 0 && !UnsealKeyGenerator.isPossible(threshold, shares)) {
      return refused(UnsealKeyGenerator.POSSIBLE);
    }
    if (clients.isEmpty() && pki.hasCas()) {
      return refused(
          directory + " already contains a cluster; choose another --directory, or remove it");
    }
    try {
      if (clients.isEmpty()) {
        layOut(pki);
      } else {
        clients.forEach(name -> addClient(pki, name));
      }
      return 0;
    } catch (IOException e) {
      return refused(FileOption.reason(e));
    } catch (PkiException | ConfigException | IllegalArgumentException e) {
      return refused(String.valueOf(e.getMessage()));
    }
  }

  private void layOut(CertificateDirectory pki) throws IOException {
    // All that can be wrong comes first, so that a second try finds nothing in its way.
    List<NodeConfig.Member> members = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      members.add(new NodeConfig.Member("node-" + (i + 1), address(i, 1), address(i, 0)));
      address(i, 2);
    }
    ConfigWriter.Protection protection =
        shares == 0 ? ConfigWriter.Protection.PASSPHRASE : ConfigWriter.Protection.UNSEAL_KEY;
    for (String file : List.of(protection.file(), "node-1.yaml")) {
      if (Files.exists(directory.resolve(file))) {
        throw new FileAlreadyExistsException(directory.resolve(file).toString());
      }
    }
    pki.createCas(trustDomain);
    pki.addClient("admin");
    // Some operations need the approval of a second person.
    pki.addClient("approver");
    pki.createRecoveryKey();
    if (shares == 0) {
      writePassphrase();
    } else {
      Path file = directory.resolve(protection.file());
      new UnsealKeyGenerator(threshold, shares).write(file, spec.commandLine().getOut());
    }
    ConfigWriter configurations =
        new ConfigWriter(
            directory, new NodeConfig.Cluster("development", trustDomain), members, protection);
    for (int i = 0; i < nodes; i++) {
      String name = members.get(i).node();
      pki.addNode(name);
      configurations.write(name, address(i, 2));
    }
    say("cluster initialized in " + directory + "; start each node with");
    say("  quorumkeep server --config " + directory + "/node-1.yaml");
  }

  private void addClient(CertificateDirectory pki, String name) {
    String id = pki.addClient(name);
    say(id + ": " + directory.resolve("pki/clients").resolve(name) + ".pem and .key");
  }

  private HostAndPort address(int node, int plane) {
    return new HostAndPort("127.0.0.1", port + node * PORTS_FOR_EACH_NODE + plane);
  }

  private void writePassphrase() throws IOException {
    Path file = directory.resolve("passphrase");
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(file, HexFormat.of().formatHex(new SystemEntropy().bytes(PASSPHRASE_BYTES)));
    Fsync.forceWithName(file);
  }

  private int refused(String why) {
    say("error: " + why);
    return WRONG;
  }

  private void say(String line) {
    spec.commandLine().getErr().println(line);
  }
}
