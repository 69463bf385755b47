// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.util.Objects.requireNonNull;

import io.quorumkeep.dev.cluster.CdsArchive;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.raft.local.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Machines with the Debian package, as folders and loopback addresses. The real install script runs
 * on them. Since there is no systemd, this class starts the ExecStart line of each enabled unit.
 */
final class TestHosts implements AutoCloseable {
  private static final Path DEBIAN =
      Path.of(System.getProperty("basedir", "."), "../deploy/debian").toAbsolutePath();
  private static final Pattern INSTALL =
      Pattern.compile("sudo quorumkeep install production/(\\S+)(.*)");
  private static final Pattern EXEC_START = Pattern.compile("(?m)^ExecStart=/usr/bin/(.*)");

  /** These commands need neither a shell nor variables, so they run in this process. */
  private static final Pattern PLAIN =
      Pattern.compile("quorumkeep ((?:apply|cluster|key|offsite) [\\w ./-]+)");

  /** A Debian package of a release, to run instead of this build. */
  private static final String PACKAGE = System.getProperty("quorumkeep.package");

  private static final String WITNESS_ADDRESS = "127.0.0.9";

  private final Path directory;
  private final String brokers;
  private final int clientPort = twoFreePorts();
  private final int witnessPort = Ports.free(1).get(0);
  private final int s3Port = Ports.free(1).get(0);
  private final Map<String, String> environment = new HashMap<>();
  private final Map<String, Map<String, String>> nodeEnvironments = new HashMap<>();
  private final Map<String, Process> services = new LinkedHashMap<>();

  TestHosts(Path directory, String brokers) throws IOException {
    this.directory = directory;
    this.brokers = brokers;
    Path bin = Files.createDirectories(directory.resolve("bin"));
    String java =
        Path.of(System.getProperty("java.home"), "bin", "java")
            + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx768m"
            + " --enable-native-access=ALL-UNNAMED";
    script(
        bin.resolve("quorumkeep"),
        "case $1 in server | init | ceremony | doctor) main=node.Main ;; *)"
            + " main=client.cli.QuorumkeepCli ;; esac",
        "exec "
            + java
            + " "
            + String.join(" ", CdsArchive.flags(CdsArchive.classPath()))
            + " -cp '"
            + CdsArchive.classPath()
            + "' io.quorumkeep.$main \"$@\"");
    if (PACKAGE != null) {
      usePackage(bin, Path.of(PACKAGE).toAbsolutePath());
    }
    script(bin.resolve("chgrp"), "true");
    script(bin.resolve("sleep"), "true");
    script(
        bin.resolve("systemctl"),
        "case $1 in enable) echo \"$3\" >\"$DPKG_ROOT/enabled\" ;; show) echo running ;; esac");
    environment.putAll(
        Map.of(
            "PATH", bin + ":" + System.getenv("PATH"),
            "LC_ALL", "C.UTF-8",
            "XDG_CONFIG_HOME", directory.toString(),
            "AWS_ENDPOINT_URL", "http://127.0.0.1:" + s3Port,
            "AWS_REGION", "eu-west-1",
            "AWS_ACCESS_KEY_ID", "backup",
            "AWS_SECRET_ACCESS_KEY", "of a test"));
    start(
        "s3",
        "exec "
            + java
            + " -jar "
            + DEBIAN.resolve("../../client/cli/target/s3mock-exec.jar")
            + " --server.address=127.0.0.1 --server.port=0 --com.adobe.testing.s3mock.httpPort="
            + s3Port
            + " --com.adobe.testing.s3mock.store.initialBuckets=backups",
        Map.of());
  }

  Path etc(String host) {
    return directory.resolve("hosts/" + host + "/etc/quorumkeep");
  }

  /** The test's broker is alone, and has no TLS. */
  void writeSettings(String yaml, String witnessKey) throws IOException {
    Files.writeString(
        directory.resolve("settings.yaml"),
        localized(yaml)
            .replace("WITNESS-KEY", witnessKey)
            .replaceFirst("kafka-1\\S+", brokers)
            .replaceFirst("replicas: 3, minInSyncReplicas: 2", "replicas: 1, minInSyncReplicas: 1")
            .replace("security.protocol: SSL", "security.protocol: PLAINTEXT"));
  }

  /** Runs a command of the page. One that installs node-1 stands for each node. */
  CommandRun run(String command) throws IOException {
    Matcher install = INSTALL.matcher(command);
    if (command.startsWith("export ")) {
      environment.put(command.replaceAll("export |=.*", ""), command.replaceFirst(".*=", ""));
      return new CommandRun(0, "");
    }
    Matcher plain = PLAIN.matcher(command);
    if (PACKAGE == null && plain.matches()) {
      return CommandRun.withSettings(
          directory.resolve(requireNonNull(environment.get("QUORUMKEEP_CONFIG"))),
          Stream.of(plain.group(1).split(" +", -1))
              .map(word -> word.startsWith("production/") ? directory + "/" + word : word)
              .toArray(String[]::new));
    }
    if (!install.matches()) {
      String onWitness =
          command
              .replaceFirst("^sudo -u quorumkeep ", "")
              .replaceFirst("\\| ssh \\S+ sudo tee", ">");
      String withPort =
          command.contains("--ceremony") ? onWitness + " --port " + clientPort : onWitness;
      return shell(onHost("witness", localized(withPort)), Map.of());
    }
    CommandRun last = new CommandRun(0, "");
    for (String bundle :
        install.group(1).equals("node-1")
            ? List.of("node-1", "node-2", "node-3")
            : List.of(install.group(1))) {
      last = last.exitCode() == 0 ? install(bundle, install.group(2)) : last;
    }
    return last;
  }

  CommandRun doctor(String node) throws IOException {
    return shell(
        "quorumkeep doctor --config " + etc(node).resolve("node.yaml"),
        requireNonNull(nodeEnvironments.get(node)));
  }

  void stop(String service) {
    services.entrySet().stream()
        .filter(each -> each.getKey().endsWith(" " + service))
        .map(Map.Entry::getValue)
        .forEach(TestHosts::end);
  }

  @Override
  public void close() {
    services.values().forEach(TestHosts::end);
  }

  private void usePackage(Path bin, Path deb) throws IOException {
    Path files = directory.resolve("package");
    CommandRun run =
        shell(
            "dpkg-deb -x '"
                + deb
                + "' package && sed -i 's|/usr/lib/quorumkeep|"
                + files
                + "&|g' package/usr/bin/quorumkeep package/usr/lib/quorumkeep/*.flags",
            Map.of());
    if (run.exitCode() != 0) {
      throw new IOException(run.output());
    }
    script(bin.resolve("quorumkeep"), "exec " + files.resolve("usr/bin/quorumkeep") + " \"$@\"");
  }

  private CommandRun install(String bundle, String arguments) throws IOException {
    String host = bundle.replace("clients/", "");
    Path root = directory.resolve("hosts/" + host);
    Path defaults =
        Files.createDirectories(root.resolve("etc/default")).resolve("quorumkeep-backup-follow");
    if (!Files.exists(defaults)) {
      Files.createDirectories(etc(host));
      Files.writeString(
          defaults, onHost(host, Files.readString(DEBIAN.resolve("backup-follow-default"))));
    }
    CommandRun run =
        shell(
            DEBIAN.resolve("install-bundle") + " production/" + bundle + arguments,
            Map.of("DPKG_ROOT", root.toString()));
    String service = run.exitCode() == 0 ? Files.readString(root.resolve("enabled")).strip() : "";
    if (!service.isEmpty() && !services.containsKey(host + " " + service)) {
      String line =
          EXEC_START
              .matcher(Files.readString(DEBIAN.resolve(service + ".service")))
              .results()
              .findFirst()
              .orElseThrow()
              .group(1);
      Map<String, String> own =
          service.equals("quorumkeep")
              ? Map.of(
                  "QUORUMKEEP_DATA_DIRECTORY",
                  root.resolve("data").toString(),
                  "QUORUMKEEP_OPERATIONS_LISTEN",
                  "127.0.0.1:" + Ports.free(1).get(0))
              : Map.of();
      nodeEnvironments.put(host, own);
      String settings =
          service.endsWith("follow")
              ? "set -a; . " + defaults + "; . " + etc(host).resolve("backup-follow.env") + "; "
              : "";
      start(
          host + " " + service,
          settings
              + "exec "
              + onHost(host, line).replace("0.0.0.0:7447", WITNESS_ADDRESS + ":" + witnessPort),
          own);
    }
    return run;
  }

  private String onHost(String host, String text) {
    return text.replaceAll(
        "/(etc|var/lib)/quorumkeep", Matcher.quoteReplacement(directory + "/hosts/" + host) + "$0");
  }

  private String localized(String text) {
    return text.replaceAll("kms-(\\d)\\.example\\.org", "127.0.0.$1")
        .replace("witness.example.org:7447", WITNESS_ADDRESS + ":" + witnessPort)
        .replace("witness.example.org", WITNESS_ADDRESS);
  }

  private void start(String name, String command, Map<String, String> more) throws IOException {
    ProcessBuilder builder =
        builder(command, more, directory.resolve(name.replace(' ', '-') + ".log"));
    builder.environment().remove("QUORUMKEEP_CONFIG");
    services.put(name, builder.start());
  }

  private CommandRun shell(String command, Map<String, String> more) throws IOException {
    Path output = directory.resolve("command.log");
    Process process = builder(command, more, output).start();
    process
        .onExit()
        .completeOnTimeout(process, ChaosInvariants.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join();
    end(process);
    return new CommandRun(process.exitValue(), Files.readString(output));
  }

  private ProcessBuilder builder(String command, Map<String, String> more, Path output) {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().putAll(environment);
    builder.environment().putAll(more);
    return builder;
  }

  private static void end(Process process) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }

  private static void script(Path file, String... lines) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + String.join("\n", lines) + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** The peer port is the one after the client port. */
  private static int twoFreePorts() {
    return Ports.consecutive(2);
  }
}
