// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.node.cluster.healing.HealJournal;
import io.quorumkeep.node.cluster.healing.Quarantine;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What the data directory says about faults and heals, whether the node is running or not. */
record ReplicaCheck(Path data) implements Doctor.Check {
  private static final String SUBJECT = "replica";
  private static final String RUNBOOK = "see docs/operations/healing.md";

  @Override
  public List<Finding> findings() {
    HealJournal journal = new HealJournal(data);
    List<Finding> findings = new ArrayList<>();
    try {
      journal
          .fault()
          .map(fault -> "fenced since " + fault.detectedAt() + " because " + fault.description())
          .ifPresent(text -> findings.add(Finding.broken(SUBJECT, text, RUNBOOK)));
      if (journal.rejoin().isPresent()) {
        findings.add(Finding.notice(SUBJECT, "it has not caught up after a heal", "let it run"));
      }
    } catch (UncheckedIOException e) {
      findings.add(
          Finding.broken(SUBJECT, String.valueOf(e.getMessage()), "run this as the node's user"));
    }
    Path quarantine = new Quarantine(data).directory();
    if (Files.exists(quarantine)) {
      findings.add(
          Finding.notice(
              SUBJECT,
              quarantine + " holds the files of a healed fault",
              "check the disk and the memory, then delete it"));
    }
    return findings;
  }
}
