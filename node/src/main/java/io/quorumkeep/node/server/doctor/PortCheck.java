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
  @Override
  public List<Finding> findings() {
    if (running) {
      return List.of();
    }
    List<Finding> findings = new ArrayList<>();
    findings.add(examine("client port", config.client().listen()));
    findings.add(examine("peer port", config.peer().listen()));
    findings.add(examine("operations port", config.operations().listen()));
    Optional.ofNullable(config.http().listen())
        .ifPresent(at -> findings.add(examine("HTTP port", at)));
    Optional.ofNullable(config.kmip().listen())
        .ifPresent(at -> findings.add(examine("KMIP port", at)));
    return findings;
  }

  private static Finding examine(String subject, HostAndPort listen) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(listen.host(), listen.port()));
      return Finding.good(subject, listen + " is free");
    } catch (IOException e) {
      return Finding.broken(
          subject,
          "cannot listen on " + listen + ": " + e.getMessage(),
          "stop the process that is using the port ('ss -ltnp' shows it), or choose another"
              + " port");
    }
  }
}
