// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.node.crypto.algorithm.BackgroundSelfTest;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.v1.Member;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One node of a local cluster, as a separate process. */
public final class NodeProcess {
  /**
   * What every node gets, wherever it runs, with a heap for a small machine, and with one compiler:
   * see {@link ClusterOptions#FULL_SPEED}.
   */
  private static final List<String> USUAL_FLAGS = usualFlags();

  /** For nodes that need no full speed. Most of their work is their start. */
  private static final List<String> SHORT_LIVED_FLAGS =
      List.of(
          // The first compiler alone needs little CPU, and would get none beside other tests.
          "-XX:CompilerThreadPriority=0",
          // Compiling is a third of a start, and much of that code never runs again.
          "-XX:CompileThresholdScaling=4",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          "-D" + BackgroundSelfTest.ON_DEMAND + "=true");

  /**
   * UTF-8, as the launchers set it. The rest is for the memory of RocksDB: few arenas, and what it
   * gave back is kept for the next write buffer instead of being fetched from the kernel page by
   * page.
   */
  private static final Map<String, String> USUAL_ENVIRONMENT =
      Map.of(
          "LC_ALL", "C.UTF-8",
          "MALLOC_ARENA_MAX", "2",
          "MALLOC_MMAP_THRESHOLD_", "33554432",
          "MALLOC_TRIM_THRESHOLD_", "268435456");

  private static final String MAIN = "io.quorumkeep.node.Main";
  private static final String PEER_ADDRESS = "QUORUMKEEP_PEER_ADDRESS";
  private static final String CLIENT_ADDRESS = "QUORUMKEEP_CLIENT_ADDRESS";
  private static final String MEMBERS = "members:\n";
  private static final Pattern HTTP_PLANE = Pattern.compile("(?m)^http: \\{listen: \"(.+?)\"");
  private static final Pattern KMIP_PLANE = Pattern.compile("(?m)^kmip: \\{listen: \"(.+?)\"");
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().connectTimeout(PROBE_TIMEOUT).build();

  /** If somebody stops this process, the nodes that it runs are asked to stop as well. */
  private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  RUNNING.forEach(Process::destroy);
                  RUNNING.forEach(NodeProcess::goOn);
                },
                "stop-nodes"));
  }

  private final Plan plan;
  private final Map<String, String> environment;
  private String classPath = CdsArchive.classPath();
  private volatile @Nullable Process process;
  private NodeLauncher launcher = ProcessBuilder::start;

  /**
   * Where a node stands.
   *
   * @param directory holds its configuration, data and output
   */
  record Plan(
      String name,
      Path directory,
      Path config,
      int clientPort,
      int operationsPort,
      List<String> jvmFlags,
      Map<String, String> environment) {}

  NodeProcess(Plan plan) {
    this.plan = plan;
    this.environment = new TreeMap<>(plan.environment());
  }

  /** What nodes tell Java about compiling single methods. Commands with much to do say the same. */
  public static List<String> compileCommands() {
    return USUAL_FLAGS.stream().filter(flag -> flag.startsWith("-XX:CompileCommand=")).toList();
  }

  /** Sets an environment variable from the next start on. */
  public void setVariable(String name, String value) {
    environment.put(name, value);
  }

  void setLauncher(NodeLauncher launcher) {
    this.launcher = launcher;
  }

  public String name() {
    return plan.name();
  }

  /** host:port of its client plane. */
  public String clientAddress() {
    return "127.0.0.1:" + plan.clientPort();
  }

  /** The port that it advertises to its peers. */
  public int peerPort() {
    return ConfigReader.read(config(), environment).self().peerAddress().port();
  }

  /** Gives it an HTTP plane on loopback from the next start on, unless it has one. */
  public void openHttp() {
    if (!HTTP_PLANE.matcher(configText()).find()) {
      addPlane("http", Ports.free(1).get(0));
    }
  }

  /** The same for a KMIP plane. */
  void openKmip(int port) {
    if (kmipAddress().isEmpty()) {
      addPlane("kmip", port);
    }
  }

  private void addPlane(String name, int port) {
    String line = name + ": {listen: \"127.0.0.1:" + port + "\", allowTls12: true}\n";
    try {
      Files.writeString(config(), line, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot change the configuration of " + name(), e);
    }
  }

  /** host:port of its KMIP plane, if it has one. */
  public Optional<String> kmipAddress() {
    return KMIP_PLANE.matcher(configText()).results().map(line -> line.group(1)).findFirst();
  }

  /** Where its HTTP plane is, such as {@code https://127.0.0.1:7446}. */
  public String url() {
    Matcher line = HTTP_PLANE.matcher(configText());
    if (!line.find()) {
      throw new IllegalStateException(name() + " has no HTTP plane");
    }
    return "https://" + line.group(1);
  }

  private String configText() {
    try {
      return Files.readString(config());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the configuration of " + name(), e);
    }
  }

  public int operationsPort() {
    return plan.operationsPort();
  }

  /** What it runs in. */
  public Path directory() {
    return plan.directory();
  }

  public Path config() {
    return plan.config();
  }

  /** Where its data is: log, store, snapshots, and the audit file if there is one. */
  public Path data() {
    return plan.directory().resolve("data");
  }

  /** What it printed. */
  public Path output() {
    return plan.directory().resolve("output.log");
  }

  /** Gives it another build, which runs from the next start on. */
  public void install(String otherClassPath) {
    boolean isThisBuild = otherClassPath.equals(System.getProperty("java.class.path"));
    classPath = isThisBuild ? CdsArchive.classPath() : otherClassPath;
  }

  /** Names the others in its configuration. Without data, it asks one of them who belongs to it. */
  public void introduce(List<Member> members) {
    NodeConfig.Member self = ConfigReader.read(config(), environment).self();
    environment.put(PEER_ADDRESS, self.peerAddress().toString());
    environment.put(CLIENT_ADDRESS, self.clientAddress().toString());
    String others =
        members.stream()
            // One that is only invited has not said yet how it is reached.
            .filter(each -> !each.getNode().equals(name()) && !each.getPeerAddress().isEmpty())
            .map(each ->
                LocalCluster.member(each.getNode(), each.getPeerAddress(), each.getClientAddress()))
            .collect(Collectors.joining());
    try {
      String before = Files.readString(config());
      String after =
          before.substring(0, before.indexOf(MEMBERS) + MEMBERS.length())
              + others
              + before.substring(before.indexOf("client:\n"));
      Files.writeString(config(), after);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot change the configuration of " + name(), e);
    }
  }

  /** Gives it another port for the other nodes, from the next start on. */
  public void move() {
    environment.put(PEER_ADDRESS, "127.0.0.1:" + Ports.free(1).get(0));
  }

  /** Deletes its data, as if it got a new disk. It must not run. */
  public void loseDisk() {
    if (isAlive()) {
      throw new IllegalStateException(name() + " still runs");
    }
    try {
      LocalCluster.delete(data());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete the data of " + name(), e);
    }
  }

  /** Starts it, and does not wait. */
  public void start() {
    start(classPath, CdsArchive.flags(classPath));
  }

  void start(String jars, List<String> moreFlags) {
    if (isAlive()) {
      throw new IllegalStateException(name() + " runs already");
    }
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(USUAL_FLAGS);
    if (!plan.jvmFlags().containsAll(ClusterOptions.FULL_SPEED)) {
      command.addAll(SHORT_LIVED_FLAGS);
    }
    command.addAll(plan.jvmFlags());
    command.addAll(moreFlags);
    command.addAll(List.of("-cp", jars, MAIN, "server"));
    command.addAll(List.of("--config", plan.config().toString()));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(plan.directory().toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output().toFile()));
    builder.environment().putAll(USUAL_ENVIRONMENT);
    builder.environment().putAll(environment);
    try {
      Process started = launcher.start(builder);
      process = started;
      RUNNING.add(started);
      var unused = started.onExit().thenAccept(RUNNING::remove);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + name(), e);
    }
  }

  public boolean isAlive() {
    return process != null && process.isAlive();
  }

  public long pid() {
    return running().pid();
  }

  /** Ends it with SIGKILL and waits until it is gone. */
  public void kill() {
    end(running().destroyForcibly());
  }

  /** Asks it to stop with SIGTERM and waits. */
  public void stop() {
    if (isAlive()) {
      Process current = running();
      current.destroy();
      end(current);
    }
  }

  /** Asks it to stop with SIGTERM, and does not wait. */
  void askToStop() {
    if (isAlive()) {
      running().destroy();
    }
  }

  /** Stops its threads with SIGSTOP; its connections stay open. */
  public void pause() {
    signal("-STOP");
  }

  public void resume() {
    signal("-CONT");
  }

  /**
   * Lets its writes fail from now on, as on a full disk: those that go beyond the first {@code
   * bytes} of a file (RLIMIT_FSIZE, so the error is EFBIG and not ENOSPC). A restart lifts it.
   */
  public void failWritesBeyond(long bytes) {
    run("prlimit", "--pid", Long.toString(pid()), "--fsize=" + bytes + ":");
  }

  /** Waits until it has ended by itself, and returns its exit status. */
  public int awaitExit(Duration timeout) {
    Process current = running();
    end(current, timeout);
    return current.exitValue();
  }

  /** Whether it says that it can serve. */
  public boolean isReady() {
    return isAlive() && get("/readyz") != null;
  }

  /** What it says about being able to serve, check by check; "" if it says nothing. */
  public String readiness() {
    HttpResponse<String> answer = ask("/readyz?verbose", PROBE_TIMEOUT);
    return answer == null ? "" : answer.body();
  }

  /** The body of a page of its operations plane, or null if the response is not 200. */
  public @Nullable String get(String page) {
    return get(page, PROBE_TIMEOUT);
  }

  /** As above, for a page that takes long to make. */
  public @Nullable String get(String page, Duration timeout) {
    HttpResponse<String> answer = ask(page, timeout);
    return answer != null && answer.statusCode() == 200 ? answer.body() : null;
  }

  /**
   * Adds up the samples of {@code /metrics} whose lines begin so; 0 if the node does not respond.
   */
  public double metric(String prefix) {
    return Objects.requireNonNullElse(get("/metrics"), "")
        .lines()
        .filter(line -> line.startsWith(prefix))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  private @Nullable HttpResponse<String> ask(String page, Duration timeout) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + plan.operationsPort() + page))
            .timeout(timeout)
            .build();
    try {
      return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      return null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  /** The end of what it printed, for a message. */
  public String lastOutput() {
    try {
      List<String> lines = Files.readAllLines(output());
      return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
    } catch (IOException e) {
      return "(no output: " + e.getMessage() + ")";
    }
  }

  @Override
  public String toString() {
    return name();
  }

  private static List<String> usualFlags() {
    List<String> flags = new ArrayList<>();
    flags.addAll(List.of("-Xms512m", "-Xmx1536m", "-XX:TieredStopAtLevel=1"));
    if (Checkout.find().isEmpty()) {
      // The Debian package has its native libraries outside the jars, and two logging backends.
      Stream.of("java.library.path", "slf4j.provider", "slf4j.internal.verbosity")
          .filter(name -> System.getProperty(name) != null)
          .forEach(name -> flags.add("-D" + name + "=" + System.getProperty(name)));
    }
    try (InputStream file = NodeProcess.class.getResourceAsStream("/node.flags")) {
      String text = new String(Objects.requireNonNull(file).readAllBytes(), UTF_8);
      text.lines().filter(line -> !line.startsWith("#")).forEach(flags::add);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read node.flags", e);
    }
    return List.copyOf(flags);
  }

  private Process running() {
    if (process == null) {
      throw new IllegalStateException(name() + " was not started");
    }
    return process;
  }

  private void signal(String signal) {
    run("kill", signal, Long.toString(pid()));
  }

  /** One that is paused does not notice that it is to stop before it goes on. */
  private static void goOn(Process node) {
    try {
      // The shell's builtin, because a minimal Debian has no kill program.
      new ProcessBuilder("sh", "-c", "kill -CONT " + node.pid()).start();
    } catch (IOException e) {
      throw new UncheckedIOException("process " + node.pid() + " may run on", e);
    }
  }

  private void run(String... command) {
    try {
      Process tool = new ProcessBuilder(command).inheritIO().start();
      end(tool);
      if (tool.exitValue() != 0) {
        throw new IllegalStateException(command[0] + " of " + name() + " failed");
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run " + command[0] + " for " + name(), e);
    }
  }

  private static void end(Process process) {
    end(process, STOP_TIMEOUT);
  }

  private static void end(Process process, Duration timeout) {
    try {
      if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        process.destroyForcibly();
        throw new IllegalStateException("process " + process.pid() + " did not end in time");
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a process ends", e);
    }
  }
}
