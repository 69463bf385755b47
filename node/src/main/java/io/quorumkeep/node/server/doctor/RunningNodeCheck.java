// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.node.cluster.membership.DataDirectoryId;
import io.quorumkeep.node.runtime.config.NodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a node says of itself on its operations plane.
 *
 * @param metrics empty if it does not run
 * @param readiness one line for each check
 */
record RunningNodeCheck(String metrics, String readiness) {
  private static final Pattern VERSION =
      Pattern.compile("(?m)^quorumkeep_build_info\\{.*version=\"([^\"]*)\"");
  private static final Pattern DISK =
      Pattern.compile("(?m)^quorumkeep_disk_info\\{disk=\"([^\"]*)\"");
  private static final Pattern LEVEL =
      Pattern.compile("(?m)^quorumkeep_member_feature_level\\{member=\"([^\"]*)\"} ([0-9.]+)$");

  /** Another node of this host may have the port. A node of 0.4 does not say which one it is. */
  static RunningNodeCheck of(NodeConfig config) {
    OperationsEndpointClient page = new OperationsEndpointClient(config.operations().listen());
    String metrics = page.read("/metrics");
    Matcher disk = DISK.matcher(metrics);
    boolean isAnother =
        disk.find() && DataDirectoryId.isOtherThan(config.dataDirectory(), disk.group(1));
    return VERSION.matcher(metrics).find() && !isAnother
        ? new RunningNodeCheck(metrics, page.read("/readyz?verbose"))
        : new RunningNodeCheck("", "");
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
