// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.demo;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.Checkout;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.KafkaBroker;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevocationReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A key is reported as compromised, and the shipped Sigma rules raise an alert from the topic. */
final class SiemDemo {
  /** The service that uses the key. */
  static final String SERVICE = "payroll";

  private static final String KEY = "namespaces/hr/keys/salaries";

  /** The first scan also installs pySigma. */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  private final DemoSteps steps;

  SiemDemo(DemoSteps steps) {
    this.steps = steps;
  }

  void compromiseKey(QuorumkeepAdmin admin, QuorumkeepClient service) {
    steps.step("a service leaks a key, and the administrator revokes it as compromised");
    admin.createKey(CommonRequests.createKey(KEY));
    admin.createGrant(CommonRequests.allow(SERVICE, KEY, Permission.PERMISSION_RETRIEVE_KEY));
    service.retrieve(KEY).close();
    steps.show(SERVICE + " retrieved " + KEY);
    admin.revokeKey(
        CommonRequests.revokeKey(KEY, RevocationReason.REVOCATION_REASON_KEY_COMPROMISE));
    String reason = DemoSteps.reasonOf(() -> service.retrieve(KEY));
    steps.expect(reason.equals("KEY_STATE_FORBIDS"), "after the revocation: " + reason);
  }

  void scan(KafkaBroker broker, Path output) throws IOException, InterruptedException {
    steps.step("run the Sigma rules on the topic");
    steps.show("$ deploy/bin/siem scan --kafka " + broker.bootstrapServers());
    String launcher = Checkout.root().resolve("deploy/bin/siem").toString();
    Process scan =
        new ProcessBuilder(launcher, "scan", "--kafka", broker.bootstrapServers())
            .inheritIO()
            .redirectOutput(output.toFile())
            .start();
    try {
      boolean ended = scan.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      DemoSteps.expectQuietly(ended, "the scan ends in time");
    } finally {
      scan.descendants().forEach(ProcessHandle::destroy);
      scan.destroy();
    }
    List<String> lines = Files.readAllLines(output);
    lines.forEach(steps::show);
    DemoSteps.expectQuietly(scan.exitValue() == 0, "the scan succeeds");
    DemoSteps.expectQuietly(
        lines.stream().anyMatch(line -> line.matches("ALERT.*(?i:compromise).*" + KEY + ".*")),
        "the compromise raises an alert");
  }
}
