// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.node.runtime.time.PollingLoop;
import io.quorumkeep.node.runtime.time.ThreadScheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells systemd when a node is ready and why it waits, and tells the package whether it may stop.
 * Confined to one thread.
 *
 * <p>A start ends when the node is ready. If no member is, it may need other hosts or the holders
 * of shares, so the start ends without that. But a restart beside ready members never does: the
 * next host must not be restarted because this one has lost its peers.
 */
public final class SystemdNotifier {
  private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** How long a node listens for a ready member, in polls. */
  static final int PATIENCE = 30;

  private final Path directory;
  private final Sink systemd;
  private final Source node;
  private final boolean mustBecomeReady;
  private int pollsAlone;
  private boolean hasStarted;
  private List<String> sent = List.of();

  /**
   * What a node says of itself.
   *
   * @param problem empty if it is ready
   * @param whyNeeded empty if it may stop
   */
  public record State(Optional<String> problem, boolean hasReadyPeer, Optional<String> whyNeeded) {
    public static State waiting(String problem) {
      return new State(Optional.of(problem), /* hasReadyPeer= */ false, Optional.empty());
    }
  }

  /** Null while the node opens its files. */
  public interface Source {
    @Nullable State state(boolean isStopping);
  }

  interface Sink {
    void send(List<String> assignments) throws IOException;
  }

  /** The directory survives a restart of the unit, but no stop and no reboot. */
  SystemdNotifier(Path directory, Sink systemd, Source node) {
    this.directory = directory;
    this.systemd = systemd;
    this.node = node;
    this.mustBecomeReady = Files.exists(directory.resolve("had-ready-peer"));
  }

  /** Returns false if no unit of {@code Type=notify} with a runtime directory runs this process. */
  public static boolean start(Map<String, String> environment, Source node) {
    String directory = environment.get("RUNTIME_DIRECTORY");
    if (directory == null || !environment.containsKey("NOTIFY_SOCKET")) {
      return false;
    }
    SystemdNotifier notifier =
        new SystemdNotifier(Path.of(directory.split(":", -1)[0]), SystemdNotifier::send, node);
    new PollingLoop(new ThreadScheduler("systemd"), INTERVAL)
        .start(() -> {
          try {
            notifier.poll();
          } catch (IOException e) {
            LOG.warn("cannot notify systemd; retrying: {}", e.toString());
          }
        });
    return true;
  }

  void poll() throws IOException {
    State now = node.state(Files.exists(directory.resolve("stopping")));
    if (now == null) {
      return;
    }
    boolean isReady = now.problem().isEmpty();
    pollsAlone = now.hasReadyPeer() ? 0 : Math.min(PATIENCE, pollsAlone + 1);
    boolean isAlone = pollsAlone == PATIENCE;
    hasStarted |= isReady || (isAlone && !mustBecomeReady);
    if (now.hasReadyPeer() || (isAlone && hasStarted)) {
      write("had-ready-peer", isAlone ? "" : "yes");
    }
    write("has-ready-peer", now.hasReadyPeer() ? "yes" : "");
    write("needed", now.whyNeeded().orElse(""));
    String status =
        "STATUS=" + (isReady ? "ready" : "not ready: " + now.problem().get().replace('\n', ' '));
    List<String> message = hasStarted ? List.of(status, "READY=1") : List.of(status);
    if (!message.equals(sent)) {
      systemd.send(message);
      sent = message;
    }
  }

  private void write(String name, String text) throws IOException {
    if (text.isEmpty()) {
      Files.deleteIfExists(directory.resolve(name));
    } else {
      Files.writeString(directory.resolve(name), text + "\n");
    }
  }

  /** Java has no datagram sockets in the Unix domain. */
  private static void send(List<String> assignments) throws IOException {
    List<String> command = new ArrayList<>(List.of("systemd-notify"));
    command.addAll(assignments);
    int status = new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue();
    if (status != 0) {
      throw new IOException("systemd-notify exited with " + status);
    }
  }
}
