// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.Feature;
import io.quorumkeep.v1.ConfirmOffsiteRequest;
import io.quorumkeep.v1.ConfirmOffsiteResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a backup archive up to date, and confirms to the cluster what it holds.
 *
 * <p>It is a step machine without threads, clocks or randomness of its own, so the simulation runs
 * it as it is. All of its durable state is in the archive. It confirms only what the catalog of a
 * durable segment says, so it may die at any point, and several may run at once.
 */
public final class Archiver {
  /** Every segment lists all bases. */
  public static final int MAX_BASES = 32;

  private static final int MAX_REPORTED_EPOCHS = 64;
  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(1);

  private final Ports ports;
  private final Settings settings;
  private final ArchiveLocation location;
  private final ArchiveWriter writer;
  private final LogShipper shipper;
  private final BaseBackupJob baseJob;
  private final ArchivePruner pruner;
  private final ArchiveChecker checker;
  private final EndMarkers ends;
  private final ArchiveRecipients recipients;
  private final ArchiverTask<Void> write;
  private final ArchiverTask<Confirmed> confirm;

  private Confirmed confirmed =
      new Confirmed(0, false, ConfirmOffsiteResponse.getDefaultInstance());

  /**
   * The archiver's environment.
   *
   * @param clock only measures intervals, and must not run backward
   * @param background runs slow work on the store, up to six tasks at a time
   * @param wake asks for a step soon. It is called from any thread, and also during a step
   * @param log takes lines for the operator
   */
  public record Ports(
      ObjectStore store,
      ArchivedCluster cluster,
      InstantSource clock,
      Executor background,
      Runnable wake,
      Consumer<String> log) {}

  /**
   * The archiver's configuration.
   *
   * @param name what the cluster calls the archive
   * @param newArchiveId random; used if the archive is new
   * @param baseInterval in log time
   * @param writeGrace how long an erasure waits for writes that no fence stops
   */
  public record Settings(
      String name,
      String newArchiveId,
      Duration baseInterval,
      int keepBases,
      Duration checkInterval,
      Duration writeGrace) {
    public Settings(
        String name,
        String newArchiveId,
        Duration baseInterval,
        int keepBases,
        Duration checkInterval) {
      this(name, newArchiveId, baseInterval, keepBases, checkInterval, Duration.ofSeconds(5));
    }

    public Settings(String name, String newArchiveId, Duration baseInterval, int keepBases) {
      this(name, newArchiveId, baseInterval, keepBases, Duration.ofMinutes(1));
    }

    public Settings {
      if (keepBases < 1 || keepBases > MAX_BASES) {
        throw new IllegalArgumentException("an archive keeps 1 to " + MAX_BASES + " bases");
      }
    }
  }

  /** The last segment that the cluster knows of, and what the cluster needs of the archive. */
  private record Confirmed(long segment, boolean damaged, ConfirmOffsiteResponse needs) {
    int neededEpoch() {
      return needs.getOldestNeededEpoch();
    }
  }

  public Archiver(Ports ports, Settings settings) {
    BackupArchive archive = new BackupArchive(ports.store());
    this.ports = ports;
    this.settings = settings;
    this.location = ArchiveLocation.of(ports.store());
    this.checker = new ArchiveChecker(archive, ports, settings.checkInterval());
    this.writer =
        new ArchiveWriter(archive, settings.newArchiveId(), ports.clock(), checker::checkSuccessor);
    this.shipper = new LogShipper(archive, writer, ports);
    this.baseJob = new BaseBackupJob(archive, ports);
    this.pruner = new ArchivePruner(archive, ports, settings.writeGrace());
    this.ends = new EndMarkers(archive, ports);
    this.recipients = new ArchiveRecipients(archive, ports.cluster());
    this.write = new ArchiverTask<>("write to " + ports.store(), MAX_BACKOFF, ports);
    this.confirm = new ArchiverTask<>("confirm to the cluster", MAX_BACKOFF, ports);
  }

  /**
   * Does what is due. It blocks only for small requests to the store.
   *
   * @return when to call again, unless {@link Ports#wake} asks sooner
   * @throws BackupException if following this cluster to this archive can never succeed
   */
  public Duration step() {
    if (write.isReady()) {
      try {
        writer.refresh();
        long before = writer.segments();
        advance();
        if (writer.segments() > before) {
          write.succeeded();
          return Duration.ZERO;
        }
      } catch (ArchiveWriter.DisappearedException e) {
        write.failed(e);
        if (shipper.hasCheckedCluster()) {
          confirm(confirmation(/* damaged= */ true));
        }
      } catch (IOException | UncheckedIOException e) {
        write.failed(e);
      }
    }
    return TICK;
  }

  private void advance() throws IOException {
    ArchiveCatalog.Base pending = baseJob.poll();
    if (writer.catalog() == null) {
      if (pending == null) {
        baseJob.request(1);
      } else {
        writer.append(ArchiveCatalog.startingAt(pending), null);
      }
      return;
    }
    if (pending != null) {
      shipper.requireSameCluster(catalog(), pending.description().clusterId());
    }
    shipper.receive(catalog());
    checker.step(catalog(), writer.segments());
    if (writer.lacksBase()) {
      checker.report(
          catalog().newestBase().orElseThrow(), "the keys of its newest base are missing");
    }
    if (shipper.hasCheckedCluster() && (checker.hasResult() || catalog().bases().isEmpty())) {
      confirm(report(pending));
    }
    // No secret is stored before the cluster knows the archive: an erasure would not wait for it.
    if (confirmed.segment() > 0) {
      ends.step(catalog().end().auditSequence());
      maintain(pending);
    }
    shipper.request(catalog());
  }

  private void maintain(ArchiveCatalog.@Nullable Base pending) throws IOException {
    if (pending != null && baseJob.isComplete() && !mustAnnounce(pending)) {
      commit(pending);
    }
    if (shipper.isPurged(catalog())) {
      skipGap(pending);
    } else if (needsBase()) {
      baseJob.request(writer.segments() + 1);
    }
    // Another archiver's base may be the first sign of an erasure.
    int newest = catalog().newestBase().map(ArchiveCatalog.Base::oldestEpoch).orElse(0);
    baseJob.copy(Math.max(confirmed.neededEpoch(), Math.max(newest, catalog().oldestEpoch())));
    ArchiveCatalog retained = catalog().retaining(settings.keepBases(), confirmed.neededEpoch());
    if (!retained.equals(catalog())) {
      writer.append(retained, null);
    }
    // Until a new base replaces a damaged one, a base that has come back may be the only sound one.
    boolean isSound =
        !checker.isDamaged() && newestBaseIndex() >= confirmed.needs().getMinBaseIndex();
    pruner.sweep(isSound ? confirmed.needs().getSweepIndex() : 0);
    pruner.step(catalog().bases());
    if (pruner.oldestEpoch() > catalog().oldestEpoch()) {
      writer.append(catalog().withOldestEpoch(pruner.oldestEpoch()), null);
      ports.log().accept("destroyed the secrets before epoch " + pruner.oldestEpoch());
    }
  }

  /**
   * Nodes may have different recovery keys, so a new base may lack one that opens the archive now.
   * Any archiver may have confirmed that key, or may be about to. So before such a base is added,
   * the log must stop counting the earlier ones. The keys of a damaged base may be unreadable.
   */
  private boolean mustAnnounce(ArchiveCatalog.Base complete) throws IOException {
    return Feature.CHECKED_BASES.isEnabledAt(shipper.featureLevel())
        && !catalog().bases().isEmpty()
        && Math.max(newestBaseIndex(), confirmed.needs().getMinBaseIndex()) < complete.index()
        && (checker.isDamaged() || !baseJob.recipients().containsAll(recipients.of(catalog())));
  }

  private boolean needsBase() throws IOException {
    if (!catalog().isRestorableToEnd()) {
      return true;
    }
    ArchiveCatalog.Base newest = catalog().newestBase().orElseThrow();
    Instant due = newest.description().takenAt().plus(settings.baseInterval());
    return checker.isDamaged(newest)
        || newest.oldestEpoch() < confirmed.neededEpoch()
        || catalog().end().time().isAfter(due)
        || newest.index() < confirmed.needs().getMinBaseIndex()
        || (!checker.isDamaged()
            && !recipients.of(catalog()).containsAll(confirmed.needs().getRecoveryKeysList()));
  }

  private void commit(ArchiveCatalog.Base base) throws IOException {
    if (newestBaseIndex() < base.index()) {
      writer.append(catalog().withBase(base), null);
    }
    if (newestBaseIndex() >= base.index()) {
      baseJob.reset();
      pruner.runSoon();
      ports.log().accept("the archive has a new base at index " + newestBaseIndex());
    }
  }

  private long newestBaseIndex() {
    return catalog().newestBase().map(ArchiveCatalog.Base::index).orElse(-1L);
  }

  /** Does not wait for the base to complete: by then, the log after it might be purged too. */
  private void skipGap(ArchiveCatalog.@Nullable Base pending) throws IOException {
    long end = catalog().end().index();
    ArchiveCatalog.Base base =
        newestBaseIndex() > end ? catalog().newestBase().orElseThrow() : pending;
    if (base == null || base.index() <= end) {
      baseJob.request(writer.segments() + 1);
    } else {
      writer.append(catalog().skippingTo(base), null);
      ports
          .log()
          .accept("the log after index " + end + " was purged; continuing at " + base.index());
    }
  }

  /** A confirmation is a log entry, which leads to the next segment. That is the heartbeat. */
  private void confirm(Report report) {
    confirmed = Objects.requireNonNullElse(confirm.poll(), confirmed);
    long segment = writer.segments();
    boolean damaged = report.damaged();
    boolean isNews =
        confirmed.segment() < segment
            || confirmed.damaged() != damaged
            || confirmed.needs().getMinBaseIndex() < report.request().getNextBaseIndex();
    if (confirm.isReady() && isNews) {
      confirm.start(
          ports
              .cluster()
              .confirm(report.request().build())
              .thenApply(response -> new Confirmed(segment, damaged, response)));
    }
  }

  private record Report(boolean damaged, ConfirmOffsiteRequest.Builder request) {}

  private Report report(ArchiveCatalog.@Nullable Base pending) throws IOException {
    if (pending != null && baseJob.isComplete() && mustAnnounce(pending)) {
      Report announcement = confirmation(checker.isDamaged());
      announcement.request().setNextBaseIndex(pending.index());
      return announcement;
    }
    return checker.isDamaged() ? confirmation(/* damaged= */ true) : confirmationOfEnd();
  }

  /** Registers the archive, and confirms no record. */
  private Report confirmation(boolean damaged) {
    ArchiveCatalog catalog = catalog();
    ConfirmOffsiteRequest.Builder request =
        ConfirmOffsiteRequest.newBuilder()
            .setArchive(settings.name())
            .setArchiveId(writer.id())
            .setClusterId(catalog.clusterId())
            .addEpochs(catalog.oldestEpoch());
    int skipped = Math.max(catalog.oldestEpoch(), catalog.epoch() - MAX_REPORTED_EPOCHS + 1);
    IntStream.rangeClosed(skipped + 1, catalog.epoch()).forEach(request::addEpochs);
    // An older cluster would refuse these fields. It only sees the mark of a damaged archive age.
    if (Feature.ARCHIVE_DETAILS.isEnabledAt(shipper.featureLevel())) {
      request.setDamaged(damaged).setLocation(location.name()).setLocalDisk(location.isLocalDisk());
    }
    if (damaged && Feature.CHECKED_BASES.isEnabledAt(shipper.featureLevel())) {
      request.setBaseIndex(checker.damagedIndex());
    }
    return new Report(damaged, request);
  }

  private Report confirmationOfEnd() throws IOException {
    Report report = confirmation(/* damaged= */ false);
    if (catalog().isRestorableToEnd()) {
      ArchivePosition end = catalog().end();
      report
          .request()
          .setSweepIndex(pruner.sweptFor(catalog()))
          .setLogIndex(end.index())
          .setAuditSequence(end.auditSequence())
          .setChainHead(ByteString.fromHex(end.auditHead()));
      if (Feature.ARCHIVE_DETAILS.isEnabledAt(shipper.featureLevel())) {
        report
            .request()
            .setBaseChecked(Feature.CHECKED_BASES.isEnabledAt(shipper.featureLevel()))
            .setBaseIndex(newestBaseIndex())
            .addAllRecoveryKeys(recipients.of(catalog()));
      }
    }
    return report;
  }

  private ArchiveCatalog catalog() {
    return Objects.requireNonNull(writer.catalog());
  }
}
