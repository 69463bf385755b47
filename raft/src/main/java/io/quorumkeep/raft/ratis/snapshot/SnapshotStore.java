// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.snapshot;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicatedStateMachine;
import io.quorumkeep.raft.ratis.storage.BaseConfiguration;
import io.quorumkeep.raft.snapshot.SnapshotDamagedException;
import io.quorumkeep.raft.snapshot.SnapshotDirectory;
import io.quorumkeep.raft.snapshot.SnapshotManifest;
import io.quorumkeep.raft.snapshot.SnapshotManifest.FileDigest;
import io.quorumkeep.raft.storage.DurableDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.function.CheckedFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots of one node, each a directory {@code cp-<term>-<index>} in Ratis's directory {@code
 * sm}. Ratis replaces that directory as a whole when it installs a snapshot of the leader, so
 * nothing else is kept in it.
 */
public final class SnapshotStore implements StateMachineStorage {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotStore.class);
  private static final Pattern NAME = Pattern.compile("cp-\\d+-\\d+");
  private static final String REPLACED_PREFIX = "sm.tmp";
  private static final int RETAINED = 2;

  private final UUID clusterId;
  private final Path group;
  private final Path directory;
  private final IncomingSnapshots incomingSnapshots;
  private final LogRetention log;
  private volatile @Nullable Checkpoint latest;

  /** All that Ratis may be sending, the newest among them. */
  private final List<Checkpoint> offered = new ArrayList<>();

  /** Gives way to the next snapshot, even if that is no newer. */
  private @Nullable Checkpoint damaged;

  /** From when a snapshot of the leader is verified until it is in place. */
  private boolean replacing;

  private long receivedIndex = -1;

  /** Null while no member runs. */
  private volatile @Nullable CheckedFunction<LogPosition, BaseConfiguration, IOException>
      configurations;

  // Confined to the thread that is in receive.
  private @Nullable BaseConfiguration sentConfiguration;
  private @Nullable BaseConfiguration receivedConfiguration;

  /** What is in the files of the snapshot of the leader that was verified last. */
  private Set<FileDigest> verified = Set.of();

  /**
   * The snapshots of a group.
   *
   * @param group Ratis's directory of the group
   */
  public SnapshotStore(UUID clusterId, Path group) {
    this.clusterId = clusterId;
    this.group = group;
    this.directory = group.resolve("sm");
    this.incomingSnapshots = new IncomingSnapshots(group.resolve("tmp"));
    this.log = new LogRetention(group.resolve("current"));
  }

  /** A sealed snapshot and what its manifest says. */
  public record Checkpoint(SnapshotDirectory directory, SnapshotManifest manifest, SentFiles info) {
    long index() {
      return manifest.position().index();
    }

    /** Null if the snapshot has no intact one. */
    public @Nullable BaseConfiguration configuration() {
      return info.configuration;
    }

    long bytes() {
      return manifest.files().stream().mapToLong(FileDigest::sizeBytes).sum();
    }
  }

  /** What Ratis sends to another member. It asks for the list again before each piece. */
  static final class SentFiles extends FileListSnapshotInfo {
    /** After the last piece, the other verifies and restores all of it, and asks for the log. */
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(2);

    final @Nullable BaseConfiguration configuration;
    private volatile boolean wasSent;
    private volatile long sentAtNanos;

    SentFiles(List<FileInfo> files, TermIndex last, @Nullable BaseConfiguration configuration) {
      super(files, last);
      this.configuration = configuration;
    }

    @Override
    public List<FileInfo> getFiles() {
      sentAtNanos = System.nanoTime();
      wasSent = true;
      return super.getFiles();
    }

    boolean isSent() {
      return wasSent && System.nanoTime() - sentAtNanos < LONGEST_PAUSE_NANOS;
    }
  }

  /** From now on, each new snapshot gets the configuration as of its last entry. */
  public void takeConfigurationsFrom(
      CheckedFunction<LogPosition, BaseConfiguration, IOException> source) {
    configurations = source;
  }

  /** The newest snapshot whose manifest is sound, or null. */
  public @Nullable Checkpoint latest() {
    return latest;
  }

  /** Up to which entry the newest snapshot reaches; -1 if there is none. */
  public long latestIndex() {
    Checkpoint newest = latest;
    return newest == null ? -1 : newest.index();
  }

  /** Like {@link #latestIndex}, but counts the leader's snapshot while it is being installed. */
  public synchronized long coveredIndex() {
    return Math.max(latestIndex(), receivedIndex);
  }

  /** Removes what a crash left half done, and looks for the newest snapshot. */
  void open() throws IOException {
    incomingSnapshots.clear();
    for (Path each : list(group)) {
      if (each.getFileName().toString().startsWith(REPLACED_PREFIX)) {
        undoOrEndReplacing(each);
      }
    }
    find();
  }

  /** Ratis moves all snapshots aside, puts the leader's in their place, and removes them. */
  private void undoOrEndReplacing(Path replaced) throws IOException {
    if (Files.exists(directory)) {
      new SnapshotDirectory(replaced).delete();
    } else {
      Files.move(replaced, directory, StandardCopyOption.ATOMIC_MOVE);
      DurableDirectories.force(group);
    }
  }

  /** Looks again, after Ratis replaced the directory. */
  public synchronized void find() throws IOException {
    Checkpoint newest = null;
    for (SnapshotDirectory each : sealed(directory)) {
      try {
        Checkpoint checkpoint = checkpoint(each, each.manifest());
        if (newest == null || newest.index() < checkpoint.index()) {
          newest = checkpoint;
        }
      } catch (SnapshotDamagedException e) {
        LOG.error("ignoring a damaged snapshot", e);
      }
    }
    offered.clear();
    offer(newest);
    replacing = false;
  }

  private void offer(@Nullable Checkpoint newest) {
    latest = newest;
    if (newest != null) {
      offered.add(newest);
    }
  }

  /**
   * Writes the state as it is now, and publishes it when all of it is on disk. Entries may be
   * applied meanwhile, and a snapshot of the leader may arrive, which then counts instead.
   *
   * @param pace is run after each piece that is read; what it throws ends the work
   * @return the newest snapshot; null if the leader's is about to take the place of all others
   */
  public @Nullable Checkpoint take(ReplicatedStateMachine stateMachine, Runnable pace)
      throws IOException {
    return take(stateMachine, pace, position -> {});
  }

  /** As above, but {@code approval} can discard the snapshot by throwing. */
  public @Nullable Checkpoint take(
      ReplicatedStateMachine stateMachine, Runnable pace, Consumer<LogPosition> approval)
      throws IOException {
    SnapshotDirectory own = new SnapshotDirectory(incomingSnapshots.own());
    own.delete();
    Files.createDirectories(own.path());
    LogPosition position = stateMachine.checkpoint(own.state());
    Checkpoint before = latest;
    SnapshotManifest manifest =
        own.seal(clusterId, position, before == null ? null : before.directory(), pace);
    // After the digests, so that no digest is of bytes that were corrupt already.
    Set<FileDigest> known = before == null ? Set.of() : Set.copyOf(before.manifest().files());
    for (FileDigest file : manifest.files()) {
      if (!known.contains(file)) {
        stateMachine.verifyFile(own.path().resolve(file.name()));
        pace.run();
      }
    }
    try {
      approval.accept(position);
      var source = configurations;
      if (source != null) {
        manifest = own.addConfiguration(source.apply(position).entry().toByteArray());
      }
      return publish(own, manifest);
    } finally {
      own.delete();
    }
  }

  private synchronized @Nullable Checkpoint publish(
      SnapshotDirectory own, SnapshotManifest manifest) throws IOException {
    Checkpoint before = latest;
    LogPosition position = manifest.position();
    if (replacing) {
      return null;
    }
    if (before != null && before.index() >= position.index() && !before.equals(damaged)) {
      return before;
    }
    Files.createDirectories(directory);
    Path target = directory.resolve("cp-" + position.term() + "-" + position.index());
    new SnapshotDirectory(target).delete();
    Files.move(own.path(), target, StandardCopyOption.ATOMIC_MOVE);
    DurableDirectories.force(directory);
    Checkpoint checkpoint = checkpoint(new SnapshotDirectory(target), manifest);
    offer(checkpoint);
    return checkpoint;
  }

  /** Lets the next snapshot replace this one. Returns false if it is being replaced already. */
  synchronized boolean markDamaged(Checkpoint checkpoint) {
    damaged = checkpoint;
    return !replacing && checkpoint.equals(latest);
  }

  /** Up to which entry nobody needs the log, because the newest snapshot holds it; or -1. */
  synchronized long endOfOldLog() throws IOException {
    Checkpoint newest = latest;
    if (newest == null) {
      return -1;
    }
    long sent =
        offered.stream()
            .filter(each -> each.info().isSent())
            .mapToLong(Checkpoint::index)
            .min()
            .orElse(newest.index());
    return log.endOfRest(newest.index(), sent, newest.bytes());
  }

  /** Removes all but the newest two snapshots, and those that other members are getting. */
  synchronized void removeOld() throws IOException {
    if (replacing) {
      return;
    }
    List<SnapshotDirectory> all = new ArrayList<>(sealed(directory));
    all.sort(Comparator.comparingLong(SnapshotStore::indexOf).reversed());
    offered.removeIf(each -> !each.equals(latest) && !each.info().isSent());
    List<SnapshotDirectory> needed = offered.stream().map(Checkpoint::directory).toList();
    for (SnapshotDirectory old : all.subList(Math.min(RETAINED, all.size()), all.size())) {
      if (!needed.contains(old)) {
        old.delete();
      }
    }
  }

  /** Reads what has arrived of a snapshot of the leader. To be called about once a second. */
  synchronized void lookAtArrivals(ReplicatedStateMachine stateMachine, Runnable pace)
      throws IOException {
    if (!replacing) {
      incomingSnapshots.poll(stateMachine, pace);
    }
  }

  /**
   * Lets Ratis take a chunk. After the last one, Ratis calls {@link #verifyReceived} on the same
   * thread.
   *
   * @param sent is added to a snapshot that has no configuration
   * @return the snapshot's configuration; null unless it is now complete and verified
   */
  public @Nullable BaseConfiguration receive(BaseConfiguration sent, Runnable ratis) {
    sentConfiguration = sent;
    receivedConfiguration = null;
    ratis.run();
    return receivedConfiguration;
  }

  /**
   * Verifies a snapshot that came from the leader before it replaces those that are here, and
   * removes it if it is damaged.
   *
   * @throws SnapshotDamagedException naming the file
   */
  public synchronized void verifyReceived(ReplicatedStateMachine stateMachine) throws IOException {
    SnapshotDirectory snapshot = incomingSnapshots.verify(stateMachine);
    SnapshotManifest manifest = snapshot.manifest();
    requireOurs(manifest);
    if (sentConfiguration != null && snapshot.configuration() == null) {
      manifest = snapshot.addConfiguration(sentConfiguration.entry().toByteArray());
    }
    receivedConfiguration = configurationOf(snapshot, manifest);
    verified = Set.copyOf(manifest.files());
    replacing = true;
    receivedIndex = manifest.position().index();
  }

  /** Verifies a snapshot and restores it. */
  public void restore(Checkpoint checkpoint, ReplicatedStateMachine stateMachine) {
    SnapshotManifest manifest = checkpoint.directory().verify(takeVerified(), () -> {});
    requireOurs(manifest);
    DurableDirectories.force(directory);
    // Ratis has just renamed the whole directory if the snapshot came from the leader.
    DurableDirectories.force(directory.resolveSibling("."));
    stateMachine.restore(checkpoint.directory().state());
    if (!stateMachine.applied().equals(manifest.applied())) {
      throw new IllegalStateException(
          "restored "
              + checkpoint.directory().path()
              + " to "
              + stateMachine.applied()
              + " instead of "
              + manifest.applied());
    }
  }

  private synchronized Set<FileDigest> takeVerified() {
    Set<FileDigest> files = verified;
    verified = Set.of();
    return files;
  }

  @Override
  public void init(RaftStorage storage) {}

  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    Checkpoint checkpoint = latest;
    return checkpoint == null ? null : checkpoint.info();
  }

  @Override
  public void format() {}

  /** Ratis asks for this on the thread that applies, where {@link #removeOld} would take long. */
  @Override
  public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {}

  /**
   * Removes all snapshots but the newest.
   *
   * @return its index
   * @throws SnapshotDamagedException if it does not verify; nothing was removed then
   */
  long keepNewest(Runnable pace) throws IOException {
    Checkpoint newest = latest;
    if (newest == null) {
      throw new IllegalStateException("there is no snapshot");
    }
    requireOurs(newest.directory().verify(Set.of(), pace));
    for (SnapshotDirectory each : sealed(directory)) {
      if (indexOf(each) < newest.index()) {
        each.delete();
      }
    }
    DurableDirectories.force(directory);
    return newest.index();
  }

  private void requireOurs(SnapshotManifest manifest) {
    if (!manifest.clusterId().equals(clusterId)) {
      throw new SnapshotDamagedException(directory, "belongs to cluster " + manifest.clusterId());
    }
  }

  private static Checkpoint checkpoint(SnapshotDirectory snapshot, SnapshotManifest manifest)
      throws IOException {
    List<FileInfo> files = new ArrayList<>();
    for (Path file : snapshot.files()) {
      files.add(new FileInfo(file, null));
    }
    LogPosition position = manifest.position();
    return new Checkpoint(
        snapshot,
        manifest,
        new SentFiles(
            files,
            TermIndex.valueOf(position.term(), position.index()),
            configurationOf(snapshot, manifest)));
  }

  private static @Nullable BaseConfiguration configurationOf(
      SnapshotDirectory snapshot, SnapshotManifest manifest) throws IOException {
    byte[] entry = snapshot.configuration();
    return entry == null
        ? null
        : BaseConfiguration.of(manifest.position(), LogEntryProto.parseFrom(entry));
  }

  private static long indexOf(SnapshotDirectory snapshot) {
    String name = snapshot.path().getFileName().toString();
    return Long.parseLong(name.substring(name.lastIndexOf('-') + 1));
  }

  static List<SnapshotDirectory> sealed(Path parent) throws IOException {
    return list(parent).stream()
        .filter(path -> NAME.matcher(path.getFileName().toString()).matches())
        .map(SnapshotDirectory::new)
        .toList();
  }

  public static List<Path> list(Path parent) throws IOException {
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    try (Stream<Path> children = Files.list(parent)) {
      return children.toList();
    }
  }
}
