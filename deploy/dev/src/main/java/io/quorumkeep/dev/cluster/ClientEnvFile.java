// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file in which the commands of this user look for a cluster: {@code
 * $XDG_CONFIG_HOME/quorumkeep/client.env}, with lines of the form NAME=value.
 *
 * <p>The variable {@link #OWNER} tells that a development cluster wrote the file, and which process
 * that is. While it stands alone, that cluster is starting, and commands wait for it. A file
 * without it holds settings of the user, and is never changed.
 */
public final class ClientEnvFile {
  private static final String OWNER = "QUORUMKEEP_DEV_PID";
  private static final Pattern OWNER_LINE = Pattern.compile("(?m)^" + OWNER + "=([0-9]{1,18})$");
  private static final long THIS_PROCESS = ProcessHandle.current().pid();

  private final Path file;

  /** The settings of the user whose environment this is. */
  public ClientEnvFile(Map<String, String> environment) {
    String home = environment.getOrDefault("HOME", "");
    String configured = environment.getOrDefault("XDG_CONFIG_HOME", "");
    Path directory =
        configured.isEmpty()
            ? Path.of(home.isEmpty() ? System.getProperty("user.home") : home, ".config")
            : Path.of(configured);
    this.file = directory.resolve("quorumkeep").resolve("client.env");
  }

  /** What the administrator needs to reach a cluster, and the other planes of one of its nodes. */
  public static Map<String, String> variables(LocalCluster cluster, NodeProcess node) {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("QUORUMKEEP_NODES", cluster.addresses());
    variables.put("QUORUMKEEP_URL", node.url());
    node.kmipAddress().ifPresent(address -> variables.put("QUORUMKEEP_KMIP", address));
    variables.put("QUORUMKEEP_CA", cluster.clientCa().toString());
    variables.put("QUORUMKEEP_CERT", cluster.clientCertificate(LocalCluster.ADMIN).toString());
    variables.put("QUORUMKEEP_KEY", cluster.clientKey(LocalCluster.ADMIN).toString());
    return variables;
  }

  /** As a shell reads it, whatever the names of directories hold. */
  public static String assignment(String name, String value) {
    boolean plain = value.matches("[A-Za-z0-9_./:,-]+");
    return name + "=" + (plain ? value : "'" + value.replace("'", "'\\''") + "'");
  }

  public Path file() {
    return file;
  }

  /**
   * Writes the file, unless it belongs to the user or to another cluster that runs.
   *
   * @return whether it was written
   */
  public boolean write(Map<String, String> variables) throws IOException {
    if (Files.exists(file)) {
      long owner = owner();
      if (owner == 0 || (owner != THIS_PROCESS && ProcessHandle.of(owner).isPresent())) {
        return false;
      }
    }
    StringBuilder text = new StringBuilder();
    variables.forEach((name, value) -> text.append(assignment(name, value)).append('\n'));
    text.append(OWNER).append('=').append(THIS_PROCESS).append('\n');
    Files.createDirectories(file.getParent());
    // Only its owner can read a new temporary file.
    Path unfinished = Files.createTempFile(file.getParent(), "client", ".new");
    Files.writeString(unfinished, text);
    Files.move(
        unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    return true;
  }

  /** Removes the file if it is still the one that was written here. */
  public void remove() throws IOException {
    if (Files.exists(file) && owner() == THIS_PROCESS) {
      Files.delete(file);
    }
  }

  /** The process that wrote the file, or 0 if it was the user. */
  private long owner() throws IOException {
    Matcher line = OWNER_LINE.matcher(Files.readString(file));
    return line.find() ? Long.parseLong(line.group(1)) : 0;
  }
}
