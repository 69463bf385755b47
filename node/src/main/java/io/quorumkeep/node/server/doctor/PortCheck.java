// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.config.NodeConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Whether a node that is stopped could have its ports. One that runs has them. */
record PortCheck(NodeConfig config, boolean running) implements Doctor.Check {
  private static final int FIRST_UNPRIVILEGED_PORT = 1024;

  /**
   * One address that the node binds.
   *
   * @param plane its section in the configuration
   * @param portSetting what an operator changes to get another port
   */
  private record Port(String subject, String plane, HostAndPort address, String portSetting) {
    Port(String subject, String plane, HostAndPort address) {
      this(subject, plane, address, plane + ".listen");
    }

    Finding broken(String reason, String repair) {
      return Finding.broken(subject, "cannot listen on " + address + ": " + reason, repair);
    }
  }

  @Override
  public List<Finding> findings() {
    List<Port> ports = running ? List.of() : ports();
    List<Finding> findings = new ArrayList<>();
    for (Port port : ports) {
      findings.add(examine(port, ports.subList(0, findings.size())));
    }
    return findings;
  }

  static boolean isPeerPortFree(NodeConfig config) {
    HostAndPort peer = peer(config);
    return whyNotBound(peer.host(), peer.port()).isEmpty();
  }

  private static HostAndPort peer(NodeConfig config) {
    return new HostAndPort(config.peer().listen().host(), config.peer().address().port());
  }

  private List<Port> ports() {
    String client = "client.address and client.listen";
    List<Port> ports = new ArrayList<>();
    ports.add(new Port("client port", "client", config.client().listen(), client));
    ports.add(new Port("peer port", "peer", peer(config), "peer.address"));
    ports.add(new Port("operations port", "operations", config.operations().listen()));
    Optional.ofNullable(config.http().listen())
        .ifPresent(at -> ports.add(new Port("HTTP port", "http", at)));
    Optional.ofNullable(config.kmip().listen())
        .ifPresent(at -> ports.add(new Port("KMIP port", "kmip", at)));
    return ports;
  }

  private static Finding examine(Port port, List<Port> earlier) {
    HostAndPort address = port.address();
    Optional<String> failure = whyNotBound(address.host(), address.port());
    if (failure.isPresent()) {
      return port.broken(failure.get(), repair(port));
    }
    return earlier.stream()
        .filter(other -> overlap(other.address(), address))
        .findFirst()
        .map(other ->
            port.broken(
                "it is also the " + other.subject() + " of this node",
                "change " + port.portSetting() + ", or " + other.portSetting()))
        .orElseGet(() -> Finding.good(port.subject(), address + " is free"));
  }

  private static String repair(Port port) {
    if (whyNotBound(port.address().host(), 0).isPresent()) {
      return "set " + port.plane() + ".listen to an address of this machine";
    }
    return "stop the process that is using the port ('ss -ltnp' shows it), or change "
        + port.portSetting()
        + (port.address().port() < FIRST_UNPRIVILEGED_PORT
            ? ". A port below 1024 may also need CAP_NET_BIND_SERVICE"
            : "");
  }

  private static Optional<String> whyNotBound(String host, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(host, port));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static boolean overlap(HostAndPort one, HostAndPort other) {
    if (one.port() != other.port()) {
      return false;
    }
    InetSocketAddress first = new InetSocketAddress(one.host(), one.port());
    InetSocketAddress second = new InetSocketAddress(other.host(), other.port());
    return first.equals(second) || isWildcard(first) || isWildcard(second);
  }

  private static boolean isWildcard(InetSocketAddress address) {
    return !address.isUnresolved() && address.getAddress().isAnyLocalAddress();
  }
}
