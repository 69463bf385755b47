// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.node.cluster.membership.DataDirectoryId;
import io.quorumkeep.node.runtime.config.HostAndPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a node says of itself on its operations plane.
 *
 * @param metrics empty if it does not run
 * @param readiness one line for each check
 * @param doubt why the node that answers may be another one
 */
record RunningNodeCheck(String metrics, String readiness, Optional<Finding> doubt) {
  private static final RunningNodeCheck STOPPED = new RunningNodeCheck("", "", Optional.empty());
  private static final Pattern VERSION =
      Pattern.compile("(?m)^quorumkeep_build_info\\{.*version=\"([^\"]*)\"");
  private static final Pattern DISK =
      Pattern.compile("(?m)^quorumkeep_disk_info\\{disk=\"([^\"]*)\"");
  private static final Pattern LEVEL =
      Pattern.compile("(?m)^quorumkeep_member_feature_level\\{member=\"([^\"]*)\"} ([0-9.]+)$");

  /** Another node of this host may have the port, so the names of the directories are compared. */
  static RunningNodeCheck of(HostAndPort operations, Path dataDirectory) {
    OperationsEndpointClient page = new OperationsEndpointClient(operations);
    String metrics = page.read("/metrics");
    if (!VERSION.matcher(metrics).find()) {
      return STOPPED;
    }
    Matcher disk = DISK.matcher(metrics);
    Optional<Finding> doubt = Optional.empty();
    try {
      if (!disk.find()) {
        doubt =
            unidentified(
                operations,
                "it names no data directory, like any node that is healing or older than 0.5",
                "check with 'ss -ltnp' that this node's process has the port");
      } else if (!DataDirectoryId.storedIn(dataDirectory).equals(disk.group(1))) {
        return STOPPED;
      }
    } catch (IOException e) {
      doubt =
          unidentified(
              operations,
              "the name of the data directory cannot be read (" + e + ")",
              "run doctor as the node's user");
    }
    return new RunningNodeCheck(metrics, page.read("/readyz?verbose"), doubt);
  }

  private static Optional<Finding> unidentified(HostAndPort at, String reason, String repair) {
    String text =
        ("a node answers at " + at + ", but it is unknown whether it is this one: " + reason)
            + ". Version and readiness are that node's, and the ports were not checked";
    return Optional.of(Finding.notice("node", text, repair));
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
    return findings;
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
