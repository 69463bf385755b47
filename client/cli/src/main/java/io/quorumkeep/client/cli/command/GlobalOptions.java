// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.command;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepClientBuilder;
import io.quorumkeep.client.cli.args.DurationFormat;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.io.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Resolves the options that all commands share. Each is looked up as a flag, then in the
 * environment, then in the settings file.
 */
public final class GlobalOptions {
  static final String PREFIX = "QUORUMKEEP_";

  /** In a file of {@code quorumkeep dev}: the process that runs the nodes. */
  private static final String DEV = PREFIX + "DEV_PID";

  /** On a busy machine, the first connection alone may take many seconds. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The nodes of a development cluster may have been started a moment ago. */
  private static final Duration DEV_TIMEOUT = Duration.ofMinutes(1);

  /** Without a time to wait. A cluster of which nobody listens is given up after five seconds. */
  private static final int USUAL_ATTEMPTS = 16;

  /** Between two attempts, after the first ones. */
  private static final Duration LEAST_PAUSE = Duration.ofMillis(250);

  /** A node that refuses connections is given up after half a second. */
  private static final int ONE_NODE_ATTEMPTS = 6;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Its warnings say what the error says, at each attempt. A logger that nobody has is lost. */
  private static final Logger TRANSPORT = Logger.getLogger("io.grpc");

  private final Terminal terminal;
  private final Function<String, Optional<String>> flags;
  private final Path file;
  private final Map<String, String> saved;

  private GlobalOptions(
      Terminal terminal,
      Function<String, Optional<String>> flags,
      Path file,
      Map<String, String> saved) {
    this.terminal = terminal;
    this.flags = flags;
    this.file = file;
    this.saved = saved;
  }

  /** Reads the settings file that is named, or else the usual one, if there is one. */
  public static GlobalOptions load(Terminal terminal, Function<String, Optional<String>> flags) {
    Optional<Path> named =
        flags.apply("--config").or(() -> variable(terminal, "CONFIG")).map(Path::of);
    Path file = named.orElseGet(() -> usualFile(terminal));
    Map<String, String> saved = read(terminal, file, named.isPresent());
    if (isStarting(saved)) {
      terminal.err().println("waiting for the development cluster to start …");
      while (isStarting(saved)) {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        saved = read(terminal, file, named.isPresent());
      }
    }
    return new GlobalOptions(terminal, flags, file, saved);
  }

  /** Whether a development cluster runs that has not said yet where its nodes are. */
  private static boolean isStarting(Map<String, String> saved) {
    String process = saved.getOrDefault(DEV, "");
    return !saved.containsKey(PREFIX + "NODES")
        && process.matches("[0-9]{1,18}")
        && ProcessHandle.of(Long.parseLong(process)).filter(ProcessHandle::isAlive).isPresent();
  }

  private static Path usualFile(Terminal terminal) {
    return Optional.ofNullable(terminal.environment().get("XDG_CONFIG_HOME"))
        .filter(directory -> !directory.isEmpty())
        .map(Path::of)
        .orElseGet(() -> home(terminal).resolve(".config"))
        .resolve("quorumkeep/client.env");
  }

  /** Where the shell has it. Java's own idea of it comes from the list of users. */
  private static Path home(Terminal terminal) {
    String home = terminal.environment().getOrDefault("HOME", "");
    return home.isEmpty() ? terminal.home() : Path.of(home);
  }

  private static Map<String, String> read(Terminal terminal, Path file, boolean needed) {
    return needed || Files.exists(file) ? EnvFileParser.read(file, home(terminal)) : Map.of();
  }

  Terminal terminal() {
    return terminal;
  }

  /** The value of {@code --name}, {@code QUORUMKEEP_NAME}, or that name in the settings file. */
  Optional<String> find(String name) {
    return given(name)
        .or(
            () ->
                Optional.ofNullable(saved.get(PREFIX + name.toUpperCase(Locale.ROOT)))
                    .filter(value -> !value.isEmpty()));
  }

  private Optional<String> given(String name) {
    return flags.apply("--" + name).or(() -> variable(terminal, name.toUpperCase(Locale.ROOT)));
  }

  public boolean isJson() {
    String form = find("output").orElse("table").toLowerCase(Locale.ROOT);
    return switch (form) {
      case "table" -> false;
      case "json" -> true;
      default -> throw new UsageException("not an output format: \"" + form + "\"; table or json");
    };
  }

  /** Where the nodes listen. */
  List<String> nodes() {
    return Stream.of(need("nodes").split(",", -1))
        .map(String::strip)
        .filter(node -> !node.isEmpty())
        .toList();
  }

  /** Connects to one node, to see whether it answers. The caller closes the client. */
  QuorumkeepClient connect(String node) {
    return patient(node).maxAttempts(ONE_NODE_ATTEMPTS).build();
  }

  /** Waits as long as the user says. */
  private QuorumkeepClientBuilder patient(String nodes) {
    Duration usual = saved.containsKey(DEV) ? DEV_TIMEOUT : TIMEOUT;
    Duration span = find("timeout").map(DurationFormat::parse).orElse(usual);
    TRANSPORT.setLevel(Level.SEVERE);
    return QuorumkeepClient.builder()
        .nodes(nodes)
        .identity(certificate(), needFile("key"))
        .trust(needFile("ca"))
        .retrieveDeadline(span)
        .adminDeadline(span);
  }

  /** Connects to the cluster. The caller closes the client. */
  QuorumkeepClient connect() {
    QuorumkeepClientBuilder builder = patient(need("nodes"));
    find("timeout")
        .map(span -> USUAL_ATTEMPTS + DurationFormat.parse(span).dividedBy(LEAST_PAUSE))
        .ifPresent(attempts -> builder.maxAttempts((int) Math.min(attempts, Integer.MAX_VALUE)));
    return builder.build();
  }

  /** The file of the caller's certificate. */
  Path certificate() {
    return needFile("cert");
  }

  /** A path in the settings file is relative to that file. */
  private Path needFile(String name) {
    return given(name)
        .map(Path::of)
        .orElseGet(() -> file.toAbsolutePath().resolveSibling(need(name)));
  }

  private String need(String name) {
    return find(name)
        .orElseThrow(
            () -> {
              String variable = PREFIX + name.toUpperCase(Locale.ROOT);
              return new UsageException(
                  String.format(
                      Locale.ROOT,
                      "--%s is missing; pass it, set %s, or add %s=… to %s",
                      name,
                      variable,
                      variable,
                      file));
            });
  }

  private static Optional<String> variable(Terminal terminal, String name) {
    return Optional.ofNullable(terminal.environment().get(PREFIX + name))
        .filter(value -> !value.isEmpty());
  }
}
