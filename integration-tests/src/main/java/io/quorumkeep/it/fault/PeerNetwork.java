// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Loopback proxies in front of the nodes' peer ports. A partition holds bytes back and keeps
 * connections open, which is how packet loss looks to a user of TCP. Clients are not affected.
 */
public final class PeerNetwork implements AutoCloseable {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String NODE_HOST = "127.0.0.2";
  private static final int BUFFER_BYTES = 32 << 10;
  private static final int INODE_COLUMN = 9;
  private static final Duration POLL = Duration.ofMillis(50);

  /**
   * One direction of a connection.
   *
   * @param isRequest whether the sender opened the connection
   */
  public record Flow(NodeProcess from, NodeProcess to, boolean isRequest) {}

  /** Blocks flows until it is closed. */
  public final class Partition implements AutoCloseable {
    private final Predicate<Flow> blocked;
    private final Set<Socket> held = ConcurrentHashMap.newKeySet();

    private Partition(Predicate<Flow> blocked) {
      this.blocked = blocked;
    }

    /** Whether it has held back any traffic. */
    public boolean wasHit() {
      return !held.isEmpty();
    }

    /** Ends the partition, and resets the connections whose bytes it holds, so none arrive late. */
    public void closeAndDiscard() throws IOException {
      for (Socket sink : held) {
        sink.close();
      }
      close();
    }

    @Override
    public void close() {
      partitions.remove(this);
    }
  }

  private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
  private final List<ServerSocket> listeners = new CopyOnWriteArrayList<>();
  private final List<Partition> partitions = new CopyOnWriteArrayList<>();

  /** Takes over the advertised peer port of a node that has not started yet. */
  public void attach(NodeProcess node) throws IOException {
    int port = node.peerPort();
    ServerSocket listener = new ServerSocket(port, 0, LOOPBACK);
    listeners.add(listener);
    nodes.add(node);
    String peer = "\npeer:\n";
    String listen = "  listen: \"" + NODE_HOST + ":" + port + "\"\n";
    Files.writeString(node.config(), Files.readString(node.config()).replace(peer, peer + listen));
    DaemonThreads.create("proxy-" + node, () -> accept(listener, node, port)).start();
  }

  public Partition block(Predicate<Flow> flows) {
    Partition partition = new Partition(flows);
    partitions.add(partition);
    return partition;
  }

  private void accept(ServerSocket listener, NodeProcess node, int port) {
    try {
      while (!listener.isClosed()) {
        Socket inbound = listener.accept();
        DaemonThreads.create("proxy-requests", () -> connect(inbound, node, port)).start();
      }
    } catch (IOException e) {
      if (!listener.isClosed()) {
        throw new UncheckedIOException("the proxy of " + node + " failed", e);
      }
    }
  }

  private void connect(Socket inbound, NodeProcess to, int port) {
    try (inbound;
        Socket outbound = new Socket(NODE_HOST, port)) {
      NodeProcess from = owner(inbound);
      Flow responses = new Flow(to, from, false);
      DaemonThreads.create("proxy-responses", () -> copy(outbound, inbound, responses)).start();
      copy(inbound, outbound, new Flow(from, to, true));
    } catch (IOException expected) {
      // One of the nodes is down. The other sees its connection close.
    }
  }

  private void copy(Socket source, Socket sink, Flow flow) {
    try (source;
        sink) {
      sink.setTcpNoDelay(true);
      byte[] buffer = new byte[BUFFER_BYTES];
      int length;
      do {
        length = source.getInputStream().read(buffer);
        while (isBlocked(flow, sink) && !sink.isClosed()) {
          Await.pause(POLL);
        }
        sink.getOutputStream().write(buffer, 0, Math.max(0, length));
      } while (length >= 0);
    } catch (IOException expected) {
      // Closing both sockets passes the failure on.
    }
  }

  private boolean isBlocked(Flow flow, Socket sink) {
    boolean blocked = false;
    for (Partition partition : partitions) {
      if (partition.blocked.test(flow)) {
        partition.held.add(sink);
        blocked = true;
      }
    }
    return blocked;
  }

  /** All nodes connect from the same address, so this looks for the process that has the socket. */
  private NodeProcess owner(Socket inbound) throws IOException {
    Path socket = Path.of("socket:[" + remoteInode(inbound) + "]");
    for (NodeProcess node : nodes) {
      File[] descriptors =
          node.isAlive() ? new File("/proc/" + node.pid() + "/fd").listFiles() : null;
      if (descriptors != null && Stream.of(descriptors).anyMatch(link -> pointsTo(link, socket))) {
        return node;
      }
    }
    throw new IOException("no running node has " + socket);
  }

  private static boolean pointsTo(File link, Path target) {
    try {
      return Files.readSymbolicLink(link.toPath()).equals(target);
    } catch (IOException closedMeanwhile) {
      return false;
    }
  }

  private static String remoteInode(Socket inbound) throws IOException {
    Pattern established =
        Pattern.compile(
            String.format(
                Locale.ROOT, ":%04X \\w+:%04X 01 ", inbound.getPort(), inbound.getLocalPort()));
    for (Path table : List.of(Path.of("/proc/net/tcp6"), Path.of("/proc/net/tcp"))) {
      for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
        if (established.matcher(line).find()) {
          return line.strip().split(" +", -1)[INODE_COLUMN];
        }
      }
    }
    throw new IOException("the connection is already closed");
  }

  /** Stops accepting connections. Open ones end with their nodes. */
  @Override
  public void close() throws IOException {
    partitions.clear();
    for (ServerSocket listener : listeners) {
      listener.close();
    }
  }
}
