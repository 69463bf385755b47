// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.text.YamlParser;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** The texts of the files that {@code init} writes for real hosts. */
record BundleFiles(Inventory inventory) {
  /** These differ from host to host, so settings for all nodes cannot replace them. */
  private static final List<String> OF_ONE_HOST =
      List.of("node", "cluster", "members", "client", "peer", "site");

  /** A section in {@code settings} takes the place of the generated one. */
  String nodeConfig(int index, String settings) {
    Inventory.Host host = inventory.hosts().get(index);
    Map<String, String> sections = new LinkedHashMap<>();
    sections.put("node", " " + Inventory.nodeName(index));
    sections.put(
        "cluster",
        lines(
            "name: \"" + inventory.name() + "\"",
            "trustDomain: \"" + inventory.trustDomain() + "\""));
    sections.put("dataDirectory", " /var/lib/quorumkeep/data");
    sections.put("members", seeds(index).stream().map(this::member).collect(Collectors.joining()));
    sections.put(
        "client",
        plane(host, inventory.clientAddress(index), "server") + lines("clientCa: client-ca.pem"));
    sections.put(
        "peer",
        plane(host, inventory.peerAddress(index), "peer") + lines("clusterCa: cluster-ca.pem"));
    if (!host.zone().isEmpty()) {
      sections.put("site", lines("name: \"" + host.zone() + "\""));
    }
    if (inventory.refusesBearerTokens()) {
      sections.put("grpc", lines("refuseBearerTokens: true"));
    }
    sections.put("seal", lines("unsealKey: " + CeremonyCommand.UNSEAL_KEY));
    sections.put("archive", lines("recipients: [" + CeremonyCommand.RECOVERY_CERTIFICATE + "]"));
    sections.put(
        "bootstrap",
        lines(
            "admin: " + inventory.principal("admin"),
            "joinOnly: " + (index >= inventory.firstMembers() || !inventory.retired().isEmpty())));
    for (String given : sectionsOf(settings)) {
      if (OF_ONE_HOST.contains(given) || given.equals("bootstrap")) {
        throw new IllegalArgumentException(
            "the settings cannot have \"" + given + "\", which init writes for each host");
      }
      sections.remove(given);
    }
    return "# docs/reference/configuration.md explains every key. Relative paths start from this"
        + " directory.\n"
        + sections.entrySet().stream()
            .map(each -> each.getKey() + ":" + each.getValue() + "\n")
            .collect(Collectors.joining())
        + settings.replaceFirst("(?m)^---\\s*$", "");
  }

  /**
   * The first members form the cluster. Once one has left, a node with an empty disk may only join.
   */
  private List<Integer> seeds(int self) {
    if (inventory.retired().isEmpty()) {
      return IntStream.range(0, inventory.firstMembers()).boxed().toList();
    }
    List<Integer> others = inventory.living().stream().filter(index -> index != self).toList();
    return others.isEmpty() ? List.of(self) : others;
  }

  private String member(int index) {
    return lines(
        "- {node: "
            + Inventory.nodeName(index)
            + ", peerAddress: \""
            + inventory.peerAddress(index)
            + "\", clientAddress: \""
            + inventory.clientAddress(index)
            + "\"}");
  }

  private static String plane(Inventory.Host host, HostAndPort address, String stem) {
    return lines(
        "address: \"" + address + "\"",
        "listen: \"" + new HostAndPort(host.bindAddress(), address.port()) + "\"",
        "certificate: " + stem + ".pem",
        "privateKey: " + stem + ".key");
  }

  private static String lines(String... lines) {
    return "\n  " + String.join("\n  ", lines);
  }

  private static List<String> sectionsOf(String settings) {
    Node tree = YamlParser.parse(settings);
    if (tree == null) {
      return List.of();
    }
    if (!(tree instanceof MappingNode map)
        || map.getValue().stream()
            .anyMatch(each -> each.getKeyNode().getStartMark().getColumn() != 0)) {
      throw new IllegalArgumentException(
          "the settings must be sections of node.yaml, each at the start of a line");
    }
    return map.getValue().stream()
        .map(each -> each.getKeyNode() instanceof ScalarNode key ? key.getValue() : "")
        .toList();
  }

  /** For {@code --config}. Paths in it start from its own directory. */
  String clientSettings(String client) {
    String nodes =
        inventory.living().stream()
            .map(index -> inventory.clientAddress(index).toString())
            .collect(Collectors.joining(","));
    return String.format(
        Locale.ROOT,
        """
        QUORUMKEEP_NODES=%s
        QUORUMKEEP_CA=client-ca.pem
        QUORUMKEEP_CERT=%2$s.pem
        QUORUMKEEP_KEY=%2$s.key
        """,
        nodes,
        client);
  }

  /** The grants that the production check needs beside the administrator's. */
  String access() {
    return String.format(
        Locale.ROOT,
        """
        apiVersion: quorumkeep.io/v1
        managedBy: platform
        grants:
          approver: {principal: %s, resource: '*', role: approver}
          backup: {principal: %s, resource: '*', role: backup}
        """,
        inventory.principal("approver"),
        inventory.principal("backup"));
  }
}
