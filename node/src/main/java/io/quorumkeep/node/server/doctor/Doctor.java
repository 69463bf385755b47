// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.node.runtime.config.NodeConfig;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Examines a node. */
public final class Doctor {
  private Doctor() {}

  /**
   * Looks at everything, which takes some seconds.
   *
   * @param version of this program, which should be that of the node
   * @param report gets each finding as soon as it is there
   * @return whether nothing must be repaired
   */
  public static boolean examine(
      NodeConfig config, List<AuditTarget> auditTargets, String version, Consumer<Finding> report) {
    RunningNodeCheck node = RunningNodeCheck.of(config);
    List<Check> all =
        List.of(
            () -> node.findings(version),
            new CertificateCheck(config, Instant.now()),
            new DiskCheck(config.dataDirectory(), config.raft().allowNonDurableDirectories()),
            new ReplicaCheck(config.dataDirectory()),
            () -> node.isRunning() ? List.of() : seeds(config),
            new MemoryCheck(config.store()),
            new PortCheck(config, node.isRunning()),
            new KmsCheck(config.seal().kms(), config.dataDirectory().resolve("epoch")),
            new JwtIssuerCheck(config.issuers()),
            new AuditTargetCheck(auditTargets),
            new PeerConnectivityCheck(config, node.isRunning()));
    List<Finding> findings = new ArrayList<>();
    for (Check check : all) {
      for (Finding finding : check.findings()) {
        findings.add(finding);
        report.accept(finding);
      }
    }
    return findings.stream().noneMatch(Finding::isBroken);
  }

  /** Why a node could not have its ports if it were started now; empty if it could. */
  public static List<Finding> portProblems(NodeConfig config) {
    return new PortCheck(config, /* running= */ false)
        .findings().stream().filter(Finding::isBroken).toList();
  }

  /** A running node knows whether it has peers, and says this among its readiness checks. */
  private static List<Finding> seeds(NodeConfig config) {
    return config.formsAlone()
        ? List.of(
            Finding.notice(
                "seeds",
                "'members' lists only this node, so without data it forms a new cluster",
                "if its cluster has other members, list them under 'members' too"))
        : List.of();
  }

  /** Looks at one part of a node. Whatever it meets is a finding, and not an exception. */
  @FunctionalInterface
  interface Check {
    List<Finding> findings();
  }
}
