// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.runtime.config.HostAndPort;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code init} remembers of a cluster on real hosts, so that it can renew and add to it.
 *
 * @param hosts in the order of their node numbers, which are never reused
 * @param firstMembers how many of them formed the cluster
 * @param witness the host of the witness; empty for none
 * @param requestsCertificates whether another CA issues them
 * @param sharedNames that the server certificates of all nodes have
 */
record Inventory(
    String name,
    String trustDomain,
    int port,
    List<Host> hosts,
    int firstMembers,
    String witness,
    boolean requestsCertificates,
    List<String> sharedNames) {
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
        Stream.of(saved.getProperty("sharedNames", "").split(" ", -1))
            .filter(each -> !each.isEmpty())
            .toList());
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
            ""));
  }

  Inventory with(Host added) {
    return new Inventory(
        name,
        trustDomain,
        port,
        Stream.concat(hosts.stream(), Stream.of(added)).toList(),
        firstMembers,
        witness,
        requestsCertificates,
        sharedNames);
  }

  Inventory withSharedNames(List<String> added) {
    return new Inventory(
        name,
        trustDomain,
        port,
        hosts,
        firstMembers,
        witness,
        requestsCertificates,
        Stream.concat(sharedNames.stream(), added.stream()).distinct().toList());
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
