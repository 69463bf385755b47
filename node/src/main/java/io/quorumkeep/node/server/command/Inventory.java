// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.runtime.config.HostAndPort;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What {@code init} remembers of a cluster on real hosts, so that it can renew and add to it.
 *
 * @param hosts in the order of their node numbers, which are never reused
 * @param firstMembers how many of them formed the cluster
 * @param witness the host of the witness; empty for none
 * @param requestsCertificates whether another CA issues them
 * @param sharedNames that the server certificates of all nodes have
 * @param clients the names of their bundles
 * @param retired the names of the nodes whose hosts are gone
 * @param refusesBearerTokens false for a cluster of release 0.4, whose clients may send them
 */
record Inventory(
    String name,
    String trustDomain,
    int port,
    List<Host> hosts,
    int firstMembers,
    String witness,
    boolean requestsCertificates,
    List<String> sharedNames,
    List<String> clients,
    List<String> retired,
    boolean refusesBearerTokens) {
  static final String WITNESS = "witness";
  static final String CLIENTS = "clients";
  static final List<String> FIRST_CLIENTS = List.of("admin", "approver", "backup");
  static final String FILE = "inventory.properties";

  /**
   * One machine.
   *
   * @param zone empty if it is not known
   */
  record Host(String address, String zone) {
    private static final Pattern FORM =
        Pattern.compile(
            "([a-zA-Z0-9.-]+|[0-9a-fA-F.]*:[0-9a-fA-F.]*:[0-9a-fA-F:.]*)(@[a-zA-Z0-9._-]+)?");

    static Host parse(String text) {
      if (!FORM.matcher(text).matches()) {
        throw new IllegalArgumentException(
            "expected HOST or HOST@ZONE, without a port, not \"" + text + "\"");
      }
      String[] parts = text.split("@", 2);
      return new Host(parts[0], parts.length == 1 ? "" : parts[1]);
    }

    /** Debian resolves a machine's own name to loopback, so a node must not bind to that name. */
    String bindAddress() {
      return address.matches("[0-9.]+|.*:.*") ? address : "0.0.0.0";
    }

    String text() {
      return zone.isEmpty() ? address : address + "@" + zone;
    }
  }

  static Inventory read(Path directory) throws IOException {
    Properties saved = new Properties();
    try (Reader in = Files.newBufferedReader(directory.resolve(FILE))) {
      saved.load(in);
    }
    return new Inventory(
        saved.getProperty("name", ""),
        saved.getProperty("trustDomain", ""),
        Integer.parseInt(saved.getProperty("port", "")),
        Stream.of(saved.getProperty("hosts", "").split(" ", -1)).map(Host::parse).toList(),
        Integer.parseInt(saved.getProperty("firstMembers", "")),
        saved.getProperty("witness", ""),
        Boolean.parseBoolean(saved.getProperty("requestsCertificates")),
        words(saved, "sharedNames"),
        saved.containsKey("clients") ? words(saved, "clients") : clientsIn(directory),
        words(saved, "retired"),
        Boolean.parseBoolean(saved.getProperty("refusesBearerTokens")));
  }

  private static List<String> words(Properties saved, String key) {
    return Stream.of(saved.getProperty(key, "").split(" ", -1))
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /** Release 0.4 did not list them. */
  private static List<String> clientsIn(Path directory) throws IOException {
    if (Files.notExists(directory.resolve(CLIENTS))) {
      return FIRST_CLIENTS;
    }
    try (Stream<Path> bundles = Files.list(directory.resolve(CLIENTS))) {
      return union(
          FIRST_CLIENTS,
          bundles
              .filter(Files::isDirectory)
              .map(each -> String.valueOf(each.getFileName()))
              .sorted()
              .toList());
    }
  }

  private static List<String> union(List<String> some, List<String> more) {
    return Stream.concat(some.stream(), more.stream()).distinct().toList();
  }

  void write(Path directory) throws IOException {
    NewDirectory.write(
        directory.resolve(FILE),
        String.join(
            "\n",
            "# Written by quorumkeep init.",
            "name=" + name,
            "trustDomain=" + trustDomain,
            "port=" + port,
            "hosts=" + hosts.stream().map(Host::text).collect(Collectors.joining(" ")),
            "firstMembers=" + firstMembers,
            "witness=" + witness,
            "requestsCertificates=" + requestsCertificates,
            "sharedNames=" + String.join(" ", sharedNames),
            "clients=" + String.join(" ", clients),
            "retired=" + String.join(" ", retired),
            "refusesBearerTokens=" + refusesBearerTokens,
            ""));
  }

  Inventory with(Host added) {

    return changed(
        Stream.concat(hosts.stream(), Stream.of(added)).toList(),
        witness,
        sharedNames,
        clients,
        retired);
  }

  Inventory withSharedNames(List<String> added) {
    return changed(hosts, witness, union(sharedNames, added), clients, retired);
  }

  Inventory withWitness(String host) {
    return changed(hosts, host, sharedNames, clients, retired);
  }

  Inventory withClient(String added) {
    if (!added.matches("[a-z0-9][a-z0-9-]*")) {
      throw new IllegalArgumentException("a client's name has only a-z, 0-9 and \"-\"");
    }
    return changed(hosts, witness, sharedNames, union(clients, List.of(added)), retired);
  }

  Inventory without(String bundle) {
    return changed(
        hosts,
        requireBundle(bundle).equals(WITNESS) ? "" : witness,
        sharedNames,
        clients.stream().filter(each -> !clientBundle(each).equals(bundle)).toList(),
        bundle.startsWith("node-") ? union(retired, List.of(bundle)) : retired);
  }

  private Inventory changed(
      List<Host> nextHosts,
      String nextWitness,
      List<String> nextNames,
      List<String> nextClients,
      List<String> nextRetired) {
    return new Inventory(
        name,
        trustDomain,
        port,
        nextHosts,
        firstMembers,
        nextWitness,
        requestsCertificates,
        nextNames,
        nextClients,
        nextRetired,
        refusesBearerTokens);
  }

  /** The indexes of the hosts that are not retired. */
  List<Integer> living() {
    return IntStream.range(0, hosts.size())
        .filter(index -> !retired.contains(nodeName(index)))
        .boxed()
        .toList();
  }

  /** By their paths in the directory. */
  List<String> bundles() {
    List<String> all = new ArrayList<>(living().stream().map(Inventory::nodeName).toList());
    if (!witness.isEmpty()) {
      all.add(WITNESS);
    }
    clients.forEach(each -> all.add(clientBundle(each)));
    return all;
  }

  String requireBundle(String bundle) {
    if (!bundles().contains(bundle)) {
      throw new IllegalArgumentException(
          "there is no bundle " + bundle + "; the bundles are " + String.join(", ", bundles()));
    }
    return bundle;
  }

  static String clientBundle(String client) {
    return CLIENTS + "/" + client;
  }

  static String nodeName(int index) {
    return "node-" + (index + 1);
  }

  HostAndPort clientAddress(int index) {
    return new HostAndPort(hosts.get(index).address(), port);
  }

  HostAndPort peerAddress(int index) {
    return new HostAndPort(hosts.get(index).address(), port + 1);
  }

  String principal(String client) {
    return "spiffe://" + trustDomain + "/" + client;
  }
}
