// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.common.DaemonThreads;
import io.quorumkeep.node.audit.export.ClusterIdFinder;
import io.quorumkeep.node.audit.export.kafka.TopicClusterIdFinder;
import io.quorumkeep.node.audit.witness.HttpWitnessClient;
import io.quorumkeep.node.runtime.Problems;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.raft.CommitEvidence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out from the witnesses and the audit topic whether this node lacks committed entries.
 *
 * <p>It compares log times, because audit sequences are unknown until a leader commits the end of
 * the log. Log time is the latest timestamp of any entry so far. So a log in which every timestamp
 * is earlier than a record's lacks that record, whatever the clocks did.
 */
public final class AuditTrailEvidence implements CommitEvidence {
  private static final Logger LOG = LoggerFactory.getLogger(AuditTrailEvidence.class);

  /** Enough for a process that has just started on a busy machine to read the topic. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final Pattern RECORD_TIME = Pattern.compile(",\"time\":(\\d{1,18})");

  private final NodeConfig config;
  private final StateReader state;

  private AuditTrailEvidence(NodeConfig config, RowReader rows) {
    this.config = config;
    this.state = new StateReader(rows);
  }

  /** Opens nothing until it is asked. */
  public static CommitEvidence of(NodeConfig config, RowReader rows) {
    return config.audit().kafka() == null && config.audit().evidence().witnesses().isEmpty()
        ? NONE
        : new AuditTrailEvidence(config, rows);
  }

  @Override
  public CompletableFuture<Optional<String>> findMissing(LogTail tail) {
    List<CompletableFuture<Optional<String>>> findings = new ArrayList<>();
    for (NodeConfig.WitnessAddress address : config.audit().evidence().witnesses()) {
      findings.add(compare("the witness " + address.url(), () -> lastCosigned(address), tail));
    }
    NodeConfig.Kafka kafka = config.audit().kafka();
    if (kafka != null) {
      findings.add(compare("the topic " + kafka.topic(), () -> lastPublished(kafka), tail));
    }
    return CompletableFuture.allOf(findings.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> Problems.join(findings.stream().map(CompletableFuture::join)));
  }

  private CompletableFuture<Optional<String>> compare(
      String source, Supplier<Optional<Instant>> lastRecord, LogTail tail) {
    return CompletableFuture.supplyAsync(
            lastRecord, task -> DaemonThreads.create("commit-evidence", task).start())
        .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(last ->
            last.filter(time -> endsBefore(time, tail))
                .map(time -> source + " has seen a later audit record, from " + time))
        .exceptionally(failure -> {
          LOG.warn("the election goes on without {}: {}", source, failure.toString());
          return Optional.empty();
        });
  }

  /** The state is read last, because entries may move there from the tail. */
  private boolean endsBefore(Instant time, LogTail tail) {
    return !tail.anyMatch(entry -> !LogCodec.decodeEntry(entry).proposedAt().isBefore(time))
        && state.cluster().logTime().isBefore(time);
  }

  private Optional<Instant> lastCosigned(NodeConfig.WitnessAddress address) {
    HttpWitnessClient witness = NodeSettings.witness(address, config.cluster().fullName());
    // After a crash, a young cluster's ID may be in the log only.
    String id = state.cluster().clusterId();
    return (id.isEmpty() ? witness.lastOfThisName() : witness.last(Checkpoint.originOf(id)))
        .join()
        .filter(note ->
            note.signatures().stream()
                .filter(witness.key()::isNamedBy)
                .anyMatch(line -> witness.key().verifiesEd25519(note.text(), line.signature())))
        .map(note -> Checkpoint.parse(note.text()).time());
  }

  /** Records are unsigned, but a forged one can only make an election wait for all voters. */
  private Optional<Instant> lastPublished(NodeConfig.Kafka kafka) {
    String id = state.cluster().clusterId();
    return new TopicClusterIdFinder(
            AuditExportRunner.settings(kafka, kafka.topic()),
            record -> ClusterIdFinder.ofRecord(record).map(owner -> record))
        .find()
        .filter(record -> id.isEmpty() || ClusterIdFinder.ofRecord(record).equals(Optional.of(id)))
        .flatMap(record -> RECORD_TIME.matcher(record).results().findFirst())
        .map(time -> Instant.ofEpochMilli(Long.parseLong(time.group(1))));
  }
}
