// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.audit.TrustedKeys;
import io.quorumkeep.client.witness.FileCosigner;
import io.quorumkeep.client.witness.Witness;
import io.quorumkeep.client.witness.WitnessServer;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.v1.GetCheckpointRequest;
import io.quorumkeep.v1.ListCheckpointKeysRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A witness in this process, on loopback. */
public final class LocalWitness implements AutoCloseable {
  private final Set<String> trusted = new TreeSet<>();
  private final Path trust;
  private final Witness witness;
  private final WitnessServer server;

  public LocalWitness(Path directory) throws IOException {
    Path memory = Files.createDirectory(directory.resolve("witness"));
    trust = Files.createFile(directory.resolve("trusted.keys"));
    witness =
        new Witness(
            new Witness.Dependencies(memory, FileCosigner.in(memory), null, trust, List.of()),
            line -> {});
    server =
        new WitnessServer(
            witness, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null);
  }

  /** Adds the section {@code audit} to a node's configuration: this witness, and more settings. */
  public void configure(NodeProcess node, String... more) throws IOException {
    String own = "witnesses: [{url: \"" + server.address() + "\", key: \"" + witness.key() + "\"}]";
    StringBuilder section = new StringBuilder("audit:\n  " + own + "\n");
    for (String setting : more) {
      section.append("  ").append(setting).append('\n');
    }
    Files.writeString(node.config(), section, StandardOpenOption.APPEND);
  }

  /** Trusts the keys of a cluster, and returns its checkpoint of now, cosigned. */
  public Checkpoint cosign(QuorumkeepClient admin) throws IOException {
    trusted.addAll(
        admin
            .admin()
            .listCheckpointKeys(ListCheckpointKeysRequest.getDefaultInstance())
            .getKeysList());
    String keys = String.join("\n", trusted);
    Files.writeString(trust, keys);
    return TrustedKeys.parse(keys + "\n" + witness.key()).verify(fresh(admin));
  }

  private static SignedNote fresh(QuorumkeepClient client) {
    return SignedNote.parse(
        client
            .admin()
            .getCheckpoint(GetCheckpointRequest.newBuilder().setFresh(true).build())
            .getCheckpoint());
  }

  @Override
  public void close() throws IOException {
    try (witness) {
      server.close();
    }
  }
}
