// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.node.cluster.membership.DataDirectoryId;
import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a node says of itself on its operations plane.
 *
 * @param metrics empty if it does not run
 * @param readiness one line for each check
 * @param doubt why the node that answers may be another one
 * @param isAnother whether it is known to be another one
 */
record RunningNodeCheck(
    String metrics, String readiness, Optional<Finding> doubt, boolean isAnother) {
  private static final RunningNodeCheck STOPPED =
      new RunningNodeCheck("", "", Optional.empty(), false);
  private static final RunningNodeCheck ANOTHER =
      new RunningNodeCheck("", "", Optional.empty(), true);
  private static final String READY = "readyz check passed\n";
  private static final String NOT_READY = "readyz check failed\n";
  private static final Pattern VERSION =
      Pattern.compile("(?m)^quorumkeep_build_info\\{.*version=\"([^\"]*)\"");
  private static final Pattern DISK =
      Pattern.compile("(?m)^quorumkeep_disk_info\\{disk=\"([^\"]*)\"");
  private static final Pattern LEVEL =
      Pattern.compile("(?m)^quorumkeep_member_feature_level\\{member=\"([^\"]*)\"} ([0-9.]+)$");

  static RunningNodeCheck of(NodeConfig config) {
    return of(
        config.operations().listen(),
        config.dataDirectory(),
        () -> PortCheck.isPeerPortFree(config));
  }

  /**
   * Another node of this host may have the operations port. It then names another data directory,
   * or it is ready although the peer port of this node is free. That port is only probed once the
   * node is ready, because a probe could take it from a node that is starting.
   */
  static RunningNodeCheck of(
      HostAndPort operations, Path dataDirectory, BooleanSupplier isPeerPortFree) {
    OperationsEndpointClient page = new OperationsEndpointClient(operations);
    String metrics = page.read("/metrics");
    if (!VERSION.matcher(metrics).find()) {
      return STOPPED;
    }
    String readiness = page.read("/readyz?verbose");
    if (readiness.endsWith(READY) && isPeerPortFree.getAsBoolean()) {
      return ANOTHER;
    }
    String unknown = "it is unknown whether the node at " + operations + " is this one, because ";
    Matcher disk = DISK.matcher(metrics);
    if (!disk.find()) {
      Finding doubt =
          Finding.notice(
              "node",
              unknown + "a node that is healing or older than 0.5 names no data directory",
              "check with 'ss -ltnp' that this node's process has its ports");
      return new RunningNodeCheck(metrics, readiness, Optional.of(doubt), false);
    }
    try {
      return DataDirectoryId.storedIn(dataDirectory).equals(disk.group(1))
          ? new RunningNodeCheck(metrics, readiness, Optional.empty(), false)
          : ANOTHER;
    } catch (IOException e) {
      Finding doubt =
          Finding.broken(
              "node",
              unknown + "the name of the data directory cannot be read: " + e,
              "run doctor as the node's user, who must be able to read that file");
      return new RunningNodeCheck(metrics, readiness, Optional.of(doubt), false);
    }
  }

  boolean isRunning() {
    return !metrics.isEmpty();
  }

  List<Finding> findings(String installed) {
    Matcher version = VERSION.matcher(metrics);
    if (!version.find()) {
      return List.of(
          Finding.notice("node", "it is not running", "start it if it should be running"));
    }
    List<Finding> findings = new ArrayList<>();
    doubt.ifPresent(findings::add);
    findings.add(
        version.group(1).equals(installed)
            ? Finding.good("node", "runs version " + installed)
            : Finding.notice(
                "node",
                "runs version " + version.group(1) + ", but " + installed + " is installed",
                "restart it to finish the upgrade"));
    if (!readiness.endsWith(READY) && !readiness.endsWith(NOT_READY)) {
      findings.add(
          Finding.broken("readiness", "the node does not answer /readyz", "read the node's log"));
    }
    for (String line : readiness.lines().toList()) {
      String repair = "docs/reference/metrics.md#health says what to do";
      // A node that cannot publish stays ready, but only until its outbox is full.
      if (line.startsWith("[-]") || line.startsWith("[!]audit warning")) {
        findings.add(Finding.broken("readiness", line.substring(3), repair));
      } else if (line.startsWith("[!]")) {
        findings.add(Finding.notice("readiness", line.substring(3), repair));
      }
    }
    findings.addAll(builds());
    return List.copyOf(findings);
  }

  /** Members of different builds work together, but only as far as the older one can. */
  private List<Finding> builds() {
    Map<String, String> levels = new TreeMap<>();
    Matcher level = LEVEL.matcher(metrics);
    while (level.find()) {
      levels.put(
          level.group(1), String.format(Locale.ROOT, "%.0f", Double.parseDouble(level.group(2))));
    }
    if (levels.isEmpty()) {
      return List.of();
    }
    String text =
        levels.entrySet().stream()
            .map(member -> member.getKey() + " has " + member.getValue())
            .collect(Collectors.joining(", ", "feature levels of the builds: ", ""));
    return List.of(
        levels.values().stream().distinct().count() == 1
            ? Finding.good("versions", text)
            : Finding.notice("versions", text, "upgrade the members that are behind"));
  }
}
