// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import com.google.protobuf.Timestamp;
import io.quorumkeep.v1.ArchiveImage;
import io.quorumkeep.v1.ErasureCertificate;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyEvent;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.OffsiteCopy;
import io.quorumkeep.v1.Restore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Computes where the material of a key may still be, from what the cluster has on record. */
record ErasureCheck(
    Key key,
    List<KeyEvent> history,
    List<ArchiveImage> escrowCopies,
    List<ErasureCertificate> certificates,
    GetClusterStatusResponse cluster) {
  static final String CHECKED =
      "the key, its escrow copies, all members, registered archives, and former clusters";

  /** What the cluster has no record of. */
  static final String UNCHECKED =
      "backups of 'backup create' (run 'backup expire'), replicas of a bucket,"
          + " delayed writes to an archive, clones, copies of a node's epoch file,"
          + " exported escrow copies, and material that clients have retrieved";

  /** The cluster's name for the forgotten archives that do not fit into its list. */
  private static final String OTHER_ARCHIVES = "archives/(others)";

  private static final Set<String> DELETIONS = Set.of("DESTROYED", "IMAGE_DELETED");

  /** Each place, and what removes the key from there. */
  List<String> places() {
    List<String> places = new ArrayList<>();
    boolean destroyed = key.getState() == KeyState.KEY_STATE_DESTROYED;
    if (!destroyed) {
      places.add("all nodes and backups, because the key is not destroyed: run 'key destroy'");
    }
    for (ArchiveImage copy : escrowCopies) {
      places.add("the escrow copy of " + copy.getName() + ": run 'escrow delete'");
    }
    if (destroyed && covering().findAny().isEmpty()) {
      places.add(
          "old files of all nodes, and backup archives, because no erasure has covered its last"
              + " deletion: run 'erasure finalize'");
    } else if (destroyed && certificate().isEmpty()) {
      covering()
          .flatMap(each -> each.getSkippedListenersList().stream())
          .distinct()
          .forEach(node ->
              places.add(
                  "the skipped listener " + node + ": run 'erasure finalize' when it is back"));
    }
    Stream.concat(
            certificates.stream()
                .filter(each -> isAfterCreation(each.getCompleteTime()))
                .flatMap(each -> each.getForgottenArchivesList().stream()),
            cluster.getOffsite().getForgottenCopiesList().stream()
                .filter(this::mayHaveErasedSecret)
                .map(OffsiteCopy::getName))
        .distinct()
        .forEach(name -> places.add(forgotten(name)));
    cluster.getOffsite().getCopiesList().stream()
        .filter(this::mayHaveErasedSecret)
        .forEach(each ->
            places.add(
                (each.getName() + ", which is not known to lack the erased secret: run 'backup")
                    + " follow' of 0.5 or later, whose log says what it cannot delete"));
    cluster.getRestoresList().stream()
        .filter(each -> mayHaveOutlived(each))
        .forEach(each ->
            places.add(
                "the disks and backups of the former cluster "
                    + each.getFormerClusterId()
                    + (each.getCloneSourcesCount() > 0
                        ? ", of which this one is a clone"
                        : ": delete them, and run 'cluster accept-loss"
                            + " --deleted-cluster ID'")));
    return places;
  }

  private static String forgotten(String archive) {
    return archive.equals(OTHER_ARCHIVES)
        ? "further forgotten archives, which the FORGET_BACKUP_ARCHIVE audit records name: make"
            + " sure that they are deleted"
        : "the forgotten " + archive + ": make sure that it is deleted";
  }

  /** An archive can be rolled back after it has attested, or be registered with an old base. */
  private boolean mayHaveErasedSecret(OffsiteCopy copy) {
    boolean isRegisteredArchive =
        copy.getName().startsWith("archives/")
            && (!copy.getArchiveId().isEmpty() || copy.getEpochsCount() > 0);
    int oldest = copy.getEpochsList().stream().min(Comparator.naturalOrder()).orElse(0);
    return isRegisteredArchive
        && certificate().filter(each -> oldest <= each.getEpoch()).isPresent();
  }

  private boolean mayHaveOutlived(Restore restore) {
    boolean wasErased =
        certificate()
            .filter(
                each -> !instant(each.getCompleteTime()).isAfter(instant(restore.getStateTime())))
            .isPresent();
    return restore.getDeletedIn() == 0
        && (!restore.hasRestoreTime() || (isAfterCreation(restore.getRestoreTime()) && !wasErased));
  }

  /** The first certificate that covers every deletion, and that all members have attested. */
  Optional<ErasureCertificate> certificate() {
    return covering()
        .filter(each -> each.getSkippedListenersCount() == 0)
        .min(Comparator.comparingLong(ErasureCertificate::getNumber));
  }

  private Stream<ErasureCertificate> covering() {
    Instant deleted =
        history.stream()
            .filter(event -> DELETIONS.contains(event.getType()))
            .map(event -> instant(event.getTime()))
            .max(Comparator.naturalOrder())
            .orElse(Instant.MAX);
    return certificates.stream().filter(each -> instant(each.getTurnTime()).isAfter(deleted));
  }

  private boolean isAfterCreation(Timestamp time) {
    return !instant(time).isBefore(instant(key.getCreateTime()));
  }

  private static Instant instant(Timestamp time) {
    return Instant.ofEpochSecond(time.getSeconds(), time.getNanos());
  }
}
