// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import java.util.List;
import java.util.stream.Stream;

/**
 * What is known of archives that may register again. An archiver of 0.3 names no base, so its
 * report alone does not show that its archive is not new.
 *
 * @param ids of archives that were forgotten, or that a drill found damaged; the first ones stay
 * @param damageSeen whether a drill has failed, or a forgotten archive once needed a new base
 */
public record UsedArchives(List<String> ids, boolean damageSeen) {
  public static final int MAX = 64;
  public static final UsedArchives NONE = new UsedArchives(List.of(), false);

  public UsedArchives {
    ids = ids.stream().distinct().limit(MAX).toList();
  }

  /**
   * Whether the first report of an archive may come from one of these.
   *
   * <p>An archive that loses its ID gets a new one, but it then claims audit records at once, which
   * an archiver does not do for a new archive. The API allows other clients to do so, and therefore
   * this counts only in a cluster that has seen damage.
   */
  boolean mayInclude(OffsiteMark first) {
    return ids.contains(first.archiveId())
        || (damageSeen && first.sequence() > 0)
        || (ids.size() == MAX && first.archive().isFromOldArchiver());
  }

  public UsedArchives withForgotten(List<OffsiteMark> marks) {
    return with(
        marks.stream().map(OffsiteMark::archiveId),
        marks.stream().anyMatch(mark -> mark.archive().minBaseIndex() > 0));
  }

  /** A drill that could not read the archive's ID names none. */
  public UsedArchives withFailedDrill(List<String> damagedIds) {
    return with(damagedIds.stream(), true);
  }

  private UsedArchives with(Stream<String> more, boolean isDamage) {
    return new UsedArchives(Stream.concat(ids.stream(), more).toList(), damageSeen || isDamage);
  }
}
