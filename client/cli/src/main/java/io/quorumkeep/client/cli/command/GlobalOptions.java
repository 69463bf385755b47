// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.command;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepClientBuilder;
import io.quorumkeep.client.cli.args.DurationFormat;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.io.Terminal;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.client.cli.oidc.OidcSession;
import io.quorumkeep.client.settings.ClientSettings;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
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
  /** In a file of {@code quorumkeep dev}: the process that runs the nodes. */
  private static final String DEV = "DEV_PID";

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
  private final ClientSettings settings;

  private GlobalOptions(
      Terminal terminal, Function<String, Optional<String>> flags, ClientSettings settings) {
    this.terminal = terminal;
    this.flags = flags;
    this.settings = settings;
  }

  /** Reads the settings file that is named, or else the usual one, if there is one. */
  public static GlobalOptions load(Terminal terminal, Function<String, Optional<String>> flags) {
    Optional<Path> named = flags.apply("--config").map(Path::of);
    ClientSettings settings = read(terminal, named);
    if (isStarting(settings)) {
      terminal.err().println("waiting for the development cluster to start …");
      while (isStarting(settings)) {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        settings = read(terminal, named);
      }
    }
    return new GlobalOptions(terminal, flags, settings);
  }

  /** Whether a development cluster runs that has not said yet where its nodes are. */
  private static boolean isStarting(ClientSettings settings) {
    String process = settings.inFile(DEV).orElse("");
    return settings.inFile("NODES").isEmpty()
        && process.matches("[0-9]{1,18}")
        && ProcessHandle.of(Long.parseLong(process)).filter(ProcessHandle::isAlive).isPresent();
  }

  private static ClientSettings read(Terminal terminal, Optional<Path> named) {
    try {
      return ClientSettings.load(terminal.environment(), terminal.home(), named);
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    }
  }

  Terminal terminal() {
    return terminal;
  }

  /** The value of {@code --name}, {@code QUORUMKEEP_NAME}, or that name in the settings file. */
  Optional<String> find(String name) {
    return flags.apply("--" + name).or(() -> settings.find(name.toUpperCase(Locale.ROOT)));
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
    Duration usual = settings.inFile(DEV).isPresent() ? DEV_TIMEOUT : TIMEOUT;
    Duration span = find("timeout").map(DurationFormat::parse).orElse(usual);
    TRANSPORT.setLevel(Level.SEVERE);
    return withIdentity(QuorumkeepClient.builder().nodes(nodes))
        .discoverMembers(false)
        .trust(needFile("ca"))
        .retrieveDeadline(span)
        .adminDeadline(span);
  }

  private QuorumkeepClientBuilder withIdentity(QuorumkeepClientBuilder builder) {
    return switch (identitySource()) {
      case CERT -> builder.identity(certificate(), needFile("key"));
      case TOKEN_FILE -> builder.tokenFile(settings.findPath("TOKEN_FILE").orElseThrow());
      case OIDC_ISSUER -> builder.token(oidcSession().idTokens());
    };
  }

  IdentitySource identitySource() {
    return flags.apply("--cert").or(() -> flags.apply("--key")).isPresent()
        ? IdentitySource.CERT
        : IdentitySource.of(settings);
  }

  /** Tokens are not stored next to the settings file, which people share or keep in Git. */
  OidcSession oidcSession() {
    Path home = directory("HOME").orElse(terminal.home());
    Path state = directory("XDG_STATE_HOME").orElse(home.resolve(".local/state"));
    return new OidcSession(settings, state.resolve("quorumkeep"), Clock.systemUTC(), this::message);
  }

  private Optional<Path> directory(String variable) {
    return Optional.ofNullable(terminal.environment().get(variable))
        .filter(value -> !value.isEmpty())
        .map(Path::of);
  }

  void message(String text) {
    terminal.err().println(TextTable.printable(text));
    terminal.err().flush();
  }

  /**
   * Connects to the cluster. Only a long-running command goes beyond the given nodes. The caller
   * closes the client.
   */
  QuorumkeepClient connect(boolean isLongRunning) {
    QuorumkeepClientBuilder builder =
        patient(need("nodes")).discoverMembers(isLongRunning && settings.discoversMembers());
    find("timeout")
        .map(span -> USUAL_ATTEMPTS + DurationFormat.parse(span).dividedBy(LEAST_PAUSE))
        .ifPresent(attempts -> builder.maxAttempts((int) Math.min(attempts, Integer.MAX_VALUE)));
    return builder.build();
  }

  /** The file of the caller's certificate. */
  Path certificate() {
    return needFile("cert");
  }

  Path needFile(String name) {
    return flags
        .apply("--" + name)
        .map(Path::of)
        .or(() -> settings.findPath(name.toUpperCase(Locale.ROOT)))
        .orElseThrow(() -> missing(name));
  }

  private String need(String name) {
    return find(name).orElseThrow(() -> missing(name));
  }

  private UsageException missing(String name) {
    String variable = ClientSettings.PREFIX + name.toUpperCase(Locale.ROOT);
    return new UsageException(
        String.format(
            Locale.ROOT,
            "--%s is missing; pass it, set %s, or add %s=… to %s",
            name,
            variable,
            variable,
            settings.file()));
  }
}
