// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.common.CompletionExceptions;
import io.quorumkeep.common.DaemonThreads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Whether Kafka and the witnesses respond to this machine. A first start waits for all of them. */
record AuditTargetCheck(List<AuditTarget> targets) implements Doctor.Check {
  private static final int TIMEOUT_SECONDS = 15;

  @Override
  public List<Finding> findings() {
    List<CompletableFuture<Finding>> findings =
        targets.stream().map(AuditTargetCheck::examine).toList();
    return findings.stream().map(CompletableFuture::join).toList();
  }

  private static CompletableFuture<Finding> examine(AuditTarget target) {
    String subject = target.subject();
    return CompletableFuture.runAsync(
            target.contact(), task -> DaemonThreads.create("doctor-" + subject, task).start())
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .handle((found, failure) ->
            failure == null
                ? Finding.good(subject, target.address() + " responds")
                : Finding.broken(
                    subject,
                    target.address() + ": " + describe(CompletionExceptions.unwrap(failure)),
                    target.repair()));
  }

  private static String describe(Throwable failure) {
    return failure instanceof TimeoutException
        ? "no response within " + TIMEOUT_SECONDS + " s"
        : failure.toString();
  }
}
