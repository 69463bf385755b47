// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.observability;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumkeep.node.audit.checkpoint.RollbackDetector;
import io.quorumkeep.node.domain.checkpoint.KeptCheckpoint;
import io.quorumkeep.node.domain.erasure.ErasureRun;
import io.quorumkeep.node.domain.erasure.ErasureState;
import io.quorumkeep.node.domain.offsite.OffsiteRule;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.production.Finding;
import io.quorumkeep.node.domain.production.Safeguard;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.tls.HandshakeCounts;
import io.quorumkeep.tls.KeyExchange;
import io.quorumkeep.tls.Pem;
import io.quorumkeep.tls.TlsIdentity;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Every metric of one node. Made once, by the composition root, which hands its parts to whoever
 * has something to count and binds the readings of what already counts for itself.
 */
public final class Metrics implements AutoCloseable {
  private static final String CERT_EXPIRY = "quorumkeep.cert.expiry.timestamp";

  /** What {@link #scrape} writes. */
  static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final @Nullable JvmMetrics jvm;
  private final RequestMetrics requests;
  private final BatchMetrics batches;
  private volatile Runnable updateLabels = () -> {};

  /**
   * @param version the version of the node, for {@code quorumkeep_build_info}
   */
  public Metrics(String version) {
    this(version, /* ownsJvm= */ true);
  }

  /** Leaves out the metrics of the JVM if it belongs to another program. */
  public Metrics(String version, boolean ownsJvm) {
    jvm = ownsJvm ? new JvmMetrics(registry) : null;
    requests = new RequestMetrics(registry);
    batches = new BatchMetrics(registry);
    Gauge.builder("quorumkeep.build.info", () -> 1)
        .description("Always 1; the labels identify the build")
        .tag("version", version)
        .tag("java", Runtime.version().toString())
        .register(registry);
  }

  public RequestMetrics requests() {
    return requests;
  }

  public BatchMetrics batches() {
    return batches;
  }

  /** Shows where this node stands in the log. To be called once. */
  public void watchRaft(Supplier<RaftStatus> status) {
    long firstTerm = status.get().term();
    gauge("quorumkeep.raft.is.leader", "1 on the leader", () -> asNumber(status.get().isLeader()));
    gauge("quorumkeep.raft.term", "Current term", () -> status.get().term());
    gauge(
        "quorumkeep.raft.commit.index",
        "Index of the last entry known to be committed",
        () -> status.get().commitIndex());
    gauge(
        "quorumkeep.raft.applied.index",
        "Index of the last entry in this node's state",
        () -> status.get().appliedIndex());
    gauge(
        "quorumkeep.raft.members",
        "Nodes that belong to the cluster",
        () -> status.get().members().size());
    FunctionCounter.builder(
            "quorumkeep.raft.leader.changes", status, now -> now.get().term() - firstTerm)
        .description("Leader changes seen by this node")
        .register(registry);
  }

  /**
   * Shows how far the audit stream is behind. To be called once.
   *
   * @param outboxMaxRecords records that may wait to be published before requests are refused
   * @param clock milliseconds since 1970
   * @return what the publisher has to tell of its work
   */
  public AuditMetrics watchAudit(
      KeyValueStore store,
      Supplier<ClusterFacts> facts,
      long outboxMaxRecords,
      LongSupplier clock) {
    return new AuditMetrics(registry, store, facts, outboxMaxRecords, clock);
  }

  /**
   * Shows whether the election is stalled, and why. To be called once.
   *
   * @param reason empty if it is not
   */
  public void watchElection(Supplier<Optional<String>> reason) {
    MultiGauge stalled =
        MultiGauge.builder("quorumkeep.raft.election.stalled")
            .description("1 if a connected majority of the voters has had no leader for a minute")
            .register(registry);
    updateLabels =
        () -> {
          Optional<String> now = reason.get();
          stalled.register(
              List.of(
                  MultiGauge.Row.of(Tags.of("reason", now.orElse("")), asNumber(now.isPresent()))));
        };
  }

  /** Shows whether an empty disk would make this node form a second cluster. To be called once. */
  public void watchSoleSeed(Supplier<Optional<String>> warning) {
    gauge(
        "quorumkeep.sole.seed",
        "1 while this node is configured as the only member of a cluster that has others",
        () -> asNumber(warning.get().isPresent()));
  }

  /** Shows how far an erasure is. To be called once. */
  public void watchErasure(Supplier<ErasureState> epochs) {
    gauge(
        "quorumkeep.epoch",
        "Epoch under which new material is wrapped",
        () -> epochs.get().epoch());
    erasureGauge(
        epochs,
        "quorumkeep.erasure.phase",
        "0 if no erasure is in progress, 1 distributing, 2 rewrapping, 3 purging",
        run -> run.phase().number());
    gauge(
        "quorumkeep.erasure.remaining",
        "Key versions that the current erasure has yet to rewrap",
        () -> epochs.get().remaining());
    erasureGauge(
        epochs,
        "quorumkeep.erasure.members.to.attest",
        "Members that have not attested to the erasure in progress",
        run -> run.members().size() - run.attestations().size());
    gauge(
        "quorumkeep.erasure.destroyed.versions",
        "Versions destroyed and not yet covered by a certificate of erasure",
        () -> epochs.get().destroyed().total());
  }

  /** Of the erasure in progress; 0 if there is none. */
  private void erasureGauge(
      Supplier<ErasureState> epochs,
      String name,
      String description,
      ToIntFunction<ErasureRun> reading) {
    gauge(
        name,
        description,
        () -> {
          ErasureRun run = epochs.get().run();
          return run == null ? 0 : reading.applyAsInt(run);
        });
  }

  /** Shows how far the audit trail is signed and witnessed. To be called once. */
  public void watchCheckpoints(Supplier<KeptCheckpoint> last, RollbackDetector witnesses) {
    gauge(
        "quorumkeep.checkpoint.sequence",
        "The last audit record that a signed checkpoint covers",
        () -> last.get().sequence());
    gauge(
        "quorumkeep.witnesses.failing",
        "Witnesses whose last call by this node failed",
        witnesses::failing);
    gauge(
        "quorumkeep.set.back",
        "1 if a witness holds a checkpoint of audit records that the cluster does not have",
        () -> asNumber(witnesses.check() == RequestFailure.CLUSTER_SET_BACK));
  }

  /** To be called once. */
  public void watchExpiry(DoubleSupplier versions) {
    gauge(
        "quorumkeep.expiring.versions",
        "Usable key versions whose cryptoperiod ends within 180 days",
        versions);
  }

  /**
   * Shows the gaps of the production check, which runs at most once a minute. To be called once.
   */
  public void watchProduction(Supplier<List<Finding>> check) {
    ProductionGaps gaps = new ProductionGaps(check);
    for (Safeguard safeguard : Safeguard.values()) {
      Gauge.builder("quorumkeep.production.gaps", () -> gaps.count(safeguard))
          .description("Gaps of the production check that nobody has accepted")
          .tag("safeguard", safeguard.id())
          .strongReference(true)
          .register(registry);
    }
  }

  /** Shows what would be lost with the site. To be called once. */
  public void watchOffsite(Supplier<OffsiteRule> rule, Supplier<Instant> clock) {
    Supplier<OffsiteState> state = () -> rule.get().state();
    gauge(
        "quorumkeep.offsite.required.copies",
        "Copies that must confirm a version; 0 without an off-site policy",
        () -> state.get().policy().required());
    gauge(
        "quorumkeep.offsite.waiting.versions",
        "Key versions that are not confirmed off-site",
        () -> rule.get().waiting().size());
    gauge(
        "quorumkeep.offsite.waived",
        "1 while the off-site policy is waived",
        () -> asNumber(state.get().isWaived(clock.get())));
    gauge(
        "quorumkeep.offsite.mark.age.seconds",
        "Time since enough off-site copies last confirmed",
        () -> state.get().isInUse() ? age(state.get().confirmedAt(), clock) : Double.NaN);
    gauge(
        "quorumkeep.backup.age.seconds",
        "Time since the last full backup was started",
        () -> age(state.get().lastBackupAt(), clock));
    gauge(
        "quorumkeep.drill.age.seconds",
        "Time since the last successful drill was recorded",
        () -> age(state.get().lastDrillAt(), clock));
  }

  private static double age(@Nullable Instant time, Supplier<Instant> clock) {
    return time == null
        ? Double.POSITIVE_INFINITY
        : Math.max(0, Duration.between(time, clock.get()).toSeconds());
  }

  /**
   * Shows whether the replica is fenced, and when it last needed a heal. To be called once.
   *
   * @param heals when the healed faults were detected, oldest first
   */
  public void watchHealing(boolean fenced, List<Instant> heals) {
    long last = heals.isEmpty() ? 0 : heals.get(heals.size() - 1).getEpochSecond();
    gauge(
        "quorumkeep.replica.fenced",
        "1 while the node is fenced because its data cannot be trusted",
        () -> asNumber(fenced));
    gauge(
        "quorumkeep.replica.healed.fault.timestamp.seconds",
        "When the last fault that this node healed was detected, as a Unix time; 0 if none",
        () -> (double) last);
  }

  /** Shows how much was not logged. To be called once. */
  public void watchLog(LogGuard guard) {
    FunctionCounter.builder("quorumkeep.log.lines.left.out", guard, LogGuard::leftOut)
        .description("Log lines suppressed by the per-minute rate limit of their logger")
        .register(registry);
  }

  /** Shows how the wall clocks compare. To be called once for each other member. */
  public void watchClock(String member, DoubleSupplier secondsAhead) {
    Gauge.builder("quorumkeep.clock.ahead", secondsAhead::getAsDouble)
        .description("How far this node's clock is ahead of that of another member")
        .baseUnit("seconds")
        .tag("member", member)
        .strongReference(true)
        .register(registry);
  }

  /** Shows whether the keys of an issuer of tokens can be read. To be called once for each. */
  public void watchIssuer(String name, Supplier<Duration> ageOfKeys) {
    Gauge.builder("quorumkeep.issuer.keys.age", () -> ageOfKeys.get().toSeconds())
        .description("Time since this node last fetched the JWKS of an issuer")
        .baseUnit("seconds")
        .tag("issuer", name)
        .strongReference(true)
        .register(registry);
  }

  /** Shows what the build of a member supports. To be called once for each member. */
  public void watchBuild(String member, IntSupplier featureLevel) {
    Gauge.builder("quorumkeep.member.feature.level", featureLevel::getAsInt)
        .description("The highest feature level that the build of a member supports; 0 if unknown")
        .tag("member", member)
        .strongReference(true)
        .register(registry);
  }

  /** Shows how long ago the store matched its row digest. To be called once. */
  public void watchRowScrub(Supplier<Duration> age) {
    Gauge.builder("quorumkeep.row.scrub.age", () -> age.get().toSeconds())
        .description("Time since this node last checked its store against the row digest")
        .baseUnit("seconds")
        .strongReference(true)
        .register(registry);
  }

  /** Shows how long this node's threads wait for a CPU. To be called once. */
  public void watchCpuWait(Supplier<Duration> wait) {
    Gauge.builder("quorumkeep.cpu.wait", () -> wait.get().toNanos() / 1e9)
        .description("How late this node's timers have recently fired under load")
        .baseUnit("seconds")
        .strongReference(true)
        .register(registry);
  }

  /** Shows the most that batching adds to a request. To be called once. */
  public void watchBatchDelay(Supplier<Duration> delay) {
    Gauge.builder("quorumkeep.batch.delay", () -> delay.get().toNanos() / 1e9)
        .description("The most that this node's batching adds to a request at present")
        .baseUnit("seconds")
        .strongReference(true)
        .register(registry);
  }

  /** Shows how long ago all files were last read. To be called once. */
  public void watchDiskScrub(Supplier<Duration> age) {
    Gauge.builder("quorumkeep.disk.scrub.age", () -> age.get().toSeconds())
        .description("Time since this node last finished a scrub of its store, log and snapshot")
        .baseUnit("seconds")
        .strongReference(true)
        .register(registry);
  }

  /** Shows whether the node lacks its root key. To be called once. */
  public void watchSeal(BooleanSupplier sealed) {
    gauge(
        "quorumkeep.sealed",
        "1 while the node lacks its root key",
        () -> asNumber(sealed.getAsBoolean()));
  }

  /** Shows the result of the periodic KMS check. To be called once. */
  public void watchKmsSeal(BooleanSupplier failing) {
    gauge(
        "quorumkeep.seal.kms.failing",
        "1 while a KMS of this unsealed node might not unseal it after a restart",
        () -> asNumber(failing.getAsBoolean()));
  }

  /**
   * Shows when the certificates of a plane end, and those of its CAs: of each, the first to end
   * counts. They are those in use, which a renewal changes. To be called once for each plane.
   */
  public void watchIdentity(String plane, Supplier<TlsIdentity> identity) {
    watchEnd(plane, () -> identity.get().end().getEpochSecond());
    watchEnd(
        plane + "-ca", () -> TlsIdentity.firstEnd(identity.get().authorities()).getEpochSecond());
  }

  /** Shows which key exchanges connections have negotiated. To be called once for each plane. */
  public void watchHandshakes(String plane, HandshakeCounts counts) {
    for (KeyExchange each : KeyExchange.values()) {
      FunctionCounter.builder("quorumkeep.handshakes", counts, now -> now.of(each))
          .description("Connections to this node that completed their TLS handshake")
          .tags("plane", plane, "key_exchange", each.label())
          .register(registry);
    }
  }

  /**
   * Shows when the first certificate of a recovery recipient ends. To be called once.
   *
   * @param files PEM, read now; one file may hold several certificates
   */
  public void watchRecipients(List<Path> files) {
    Optional<Instant> end = files.stream().map(Metrics::firstEnd).min(Comparator.naturalOrder());
    end.ifPresent(first -> watchEnd("recovery", first::getEpochSecond));
  }

  /** Shows how full the disk of the data directory is. To be called once. */
  public void watchDisk(Path directory) {
    File data = directory.toFile();
    gauge("quorumkeep.disk.free.bytes", "Disk space available to the node", data::getUsableSpace);
    gauge("quorumkeep.disk.size.bytes", "The size of the disk", data::getTotalSpace);
  }

  /** Says which data directory the node runs on. To be called once. */
  public void watchDiskName(String name) {
    Gauge.builder("quorumkeep.disk.info", () -> 1)
        .description("Always 1; the label identifies the data directory")
        .tag("disk", name)
        .register(registry);
  }

  /** When the watched certificates expire, by their use. */
  public SortedMap<String, Instant> certificateExpiries() {
    SortedMap<String, Instant> expiries = new TreeMap<>();
    for (Gauge gauge : registry.find(CERT_EXPIRY).gauges()) {
      expiries.put(gauge.getId().getTag("use"), Instant.ofEpochSecond((long) gauge.value()));
    }
    return expiries;
  }

  private void watchEnd(String use, DoubleSupplier seconds) {
    Gauge.builder(CERT_EXPIRY, seconds::getAsDouble)
        .description("When a certificate that this node uses expires, as a Unix time")
        .baseUnit("seconds")
        .tag("use", use)
        .strongReference(true)
        .register(registry);
  }

  private static Instant firstEnd(Path file) {
    return Pem.certificates("certificate", file).stream()
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Writes all metrics in the Prometheus text format. */
  void scrape(OutputStream out) throws IOException {
    updateLabels.run();
    registry.scrape(out, CONTENT_TYPE);
  }

  @Override
  public void close() {
    if (jvm != null) {
      jvm.close();
    }
    registry.close();
  }

  private void gauge(String name, String description, DoubleSupplier reading) {
    Gauge.builder(name, reading::getAsDouble)
        .description(description)
        .strongReference(true)
        .register(registry);
  }

  private static double asNumber(boolean condition) {
    return condition ? 1 : 0;
  }
}
