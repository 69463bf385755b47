// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a restore is without loss. Under an off-site policy, no version is used and no
 * change is confirmed before the archive has it. So an archive that is whole and closed has them
 * all.
 *
 * @param source null for a single backup or the disk of a member
 * @param hasUnreadChanges whether records are known that were not read, and may be more than uses
 * @param hasLaterVersions whether a rotation is known that the restored state lacks
 * @param hasFork whether a trail has records of an earlier restore
 */
public record RestoreEvidence(
    @Nullable Source source, boolean hasUnreadChanges, boolean hasLaterVersions, boolean hasFork) {

  /**
   * What is known of the archive.
   *
   * @param isStated whether the operator has vouched for {@link #assumed}
   * @param end the off-site state after its last entry, which has the log time {@code endedAt}
   * @param isAt whether it is at a location that an archiver has reported
   * @param isStatedOriginal whether the operator has vouched for its location instead
   */
  public record Source(
      boolean isStated,
      boolean isFenced,
      boolean hadSuccessor,
      boolean isReadToEnd,
      String archiveId,
      OffsiteState end,
      Instant endedAt,
      Predicate<String> isAt,
      boolean isStatedOriginal) {}

  /** What {@link #isLossless} has checked. */
  public String checked() {
    return (isLocationStated() ? "" : "this is where the archiver wrote; ")
        + "this restore has closed the archive; the off-site policy required"
        + " it, and was not waived at its end; and no later change is known";
  }

  /** What no archive can show. */
  public String assumed() {
    return (isLocationStated() ? "this is no copy; " : "")
        + "nobody waived or weakened the policy, or got a PENDING change, after the archive's"
        + " end; no archiver went on in a copy; and the storage was not set back";
  }

  private boolean isLocationStated() {
    return source != null && source.isStatedOriginal();
  }

  /**
   * Why the former cluster may have used a version that the source lacks; empty if it cannot have.
   */
  public List<String> doubtsOfSource() {
    if (source == null) {
      return List.of("this is no backup archive");
    }
    OffsitePolicy policy = source.end().policy();
    OffsiteMark mark =
        policy.copies().stream()
            .map(source.end()::mark)
            .filter(
                each -> !each.archiveId().isEmpty() && each.archiveId().equals(source.archiveId()))
            .findFirst()
            .orElse(null);
    List<String> doubts = new ArrayList<>();
    require(source.isStated(), "--complete was not given", doubts);
    require(source.isFenced(), "the old cluster was not fenced", doubts);
    require(!source.hadSuccessor(), "an earlier restore closed this archive", doubts);
    require(source.isReadToEnd(), "the end of the archive is missing or cannot be read", doubts);
    require(
        mark != null && policy.required() == policy.copies().size(),
        "no off-site policy required this archive",
        doubts);
    require(
        !source.end().isWaived(source.endedAt()),
        "the off-site policy was waived until " + source.end().waiverEnd(),
        doubts);
    if (mark != null) {
      String location = mark.archive().location();
      require(
          source.isStatedOriginal() || source.isAt().test(location),
          "this may be a stale copy, because the archiver wrote to "
              + (location.isEmpty() ? "an unknown location" : location)
              + " (see --not-a-copy)",
          doubts);
    }
    return List.copyOf(doubts);
  }

  public boolean isLossless() {
    return doubtsOfSource().isEmpty() && !hasUnreadChanges && !hasLaterVersions && !hasFork;
  }

  private static void require(boolean holds, String doubt, List<String> doubts) {
    if (!holds) {
      doubts.add(doubt);
    }
  }
}
