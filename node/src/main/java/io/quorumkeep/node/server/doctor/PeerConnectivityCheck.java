// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.quorumkeep.node.cluster.health.ClockSkewMonitor;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.PeerTls;
import io.quorumkeep.raft.ratis.PeerDiagnosticClient;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;

/**
 * Calls every other member as this node would, and asks for its time. So a response says that the
 * name, the network, the port and the certificates of both are right, and how the clocks compare.
 */
record PeerConnectivityCheck(NodeConfig config, boolean running) implements Doctor.Check {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  @Override
  public List<Finding> findings() {
    NodeConfig.PeerPlane plane = config.peer();
    PeerTls tls =
        new PeerTls(
            plane.certificate(),
            plane.privateKey(),
            plane.clusterCa(),
            config.cluster().trustDomain());
    List<Peer> members = config.members().stream().map(PeerConnectivityCheck::peer).toList();
    List<Finding> findings = new ArrayList<>();
    try (PeerDiagnosticClient client =
        new PeerDiagnosticClient(tls, new PeerId(config.node()), members)) {
      for (NodeConfig.Member member : config.members()) {
        if (!member.node().equals(config.node())) {
          findings.add(examine(member, client));
        }
      }
    } catch (IllegalArgumentException e) {
      findings.add(
          Finding.broken(
              "peer plane",
              String.valueOf(e.getMessage()),
              "see docs/reference/configuration.md#certificates"));
    }
    return findings;
  }

  private Finding examine(NodeConfig.Member member, PeerDiagnosticClient client) {
    String host = member.peerAddress().host();
    try {
      InetAddress unused = InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      return Finding.broken(
          member.node(),
          "the name " + host + " does not resolve",
          "correct the name or its DNS record");
    }
    long asked;
    ByteString answer;
    try {
      // The first call makes the connection, which would pass for a difference of the clocks.
      ask(member, client);
      asked = System.nanoTime();
      answer = ask(member, client);
    } catch (CompletionException e) {
      String text = "no response from " + member.peerAddress() + ": " + reason(e);
      String repair =
          "start it if it is down; otherwise open that port to this node, and run doctor there";
      // Somebody has to be started first.
      return running
          ? Finding.broken(member.node(), text, repair)
          : Finding.notice(member.node(), text, repair);
    }
    // The other clock was read in the middle of the call, more or less.
    Instant then = Instant.now().minusNanos((System.nanoTime() - asked) / 2);
    Instant shown = Instant.ofEpochMilli(answer.asReadOnlyByteBuffer().getLong());
    return clock(member.node(), Duration.between(shown, then));
  }

  @CanIgnoreReturnValue
  private static ByteString ask(NodeConfig.Member member, PeerDiagnosticClient client) {
    return client
        .channel()
        .call(new PeerId(member.node()), ClockSkewMonitor.METHOD, ByteString.EMPTY, TIMEOUT)
        .join();
  }

  private Finding clock(String member, Duration ahead) {
    Duration bound = config.raft().maxClockOffset();
    String side = ahead.isNegative() ? " ms behind" : " ms ahead";
    String text = "responds; the local clock is " + ahead.abs().toMillis() + side;
    String repair = "synchronize both clocks with NTP";
    if (ahead.abs().compareTo(bound) > 0) {
      return Finding.broken(member, text + ", which is too much", repair);
    }
    return ahead.abs().compareTo(bound.dividedBy(2)) > 0
        ? Finding.notice(member, text, repair)
        : Finding.good(member, text);
  }

  /** The innermost cause says best what went wrong. */
  private static String reason(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return String.valueOf(cause.getMessage());
  }

  private static Peer peer(NodeConfig.Member member) {
    return new Peer(
        new PeerId(member.node()),
        member.peerAddress().toString(),
        member.clientAddress().toString(),
        true);
  }
}
