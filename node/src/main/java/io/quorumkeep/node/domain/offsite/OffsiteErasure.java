// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.offsite;

import io.quorumkeep.node.domain.erasure.Attestation;
import io.quorumkeep.node.domain.erasure.ErasureEvent;
import io.quorumkeep.node.domain.erasure.ErasureRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** What an erasure must wait for outside the site. */
public record OffsiteErasure(OffsiteState state, Instant now) {
  /**
   * Whether the epoch may change. A listener that got rewrapped material without the new secret
   * could open none of it. A backup archive stores the secret before the entries that need it.
   */
  public boolean mayTurn(ErasureRun run) {
    List<OffsiteMark> copies =
        state.policy().copies().stream()
            .map(state::mark)
            .filter(mark -> mark.sequence() > 0)
            .toList();
    List<OffsiteMark> ready =
        copies.stream().filter(mark -> mark.isArchive() || run.offers(mark.offer())).toList();
    long complete =
        ready.stream().filter(mark -> mark.sequence() >= state.backlog().released()).count();
    return ready.size() == copies.size()
        || complete >= state.policy().required()
        || state.isWaived(now);
  }

  /** Withholds the certificate while a backup archive can open the old epoch. */
  public List<ErasureEvent> withArchives(List<ErasureEvent> events) {
    List<ErasureEvent> allowed = new ArrayList<>();
    for (ErasureEvent event : events) {
      if (!(event instanceof ErasureEvent.Erased erased)) {
        allowed.add(event);
      } else if (state.archives().stream()
          .noneMatch(mark -> mark.mayHoldEpochBefore(erased.certificate().epoch() + 1))) {
        List<String> unattested =
            state.forgotten().stream()
                .filter(mark -> mark.mayHoldEpochBefore(erased.certificate().epoch() + 1))
                .map(OffsiteMark::copy)
                .distinct()
                .toList();
        allowed.add(
            new ErasureEvent.Erased(
                erased
                    .certificate()
                    .and(state.archives().stream().map(this::attestation).toList(), unattested)));
      }
    }
    return allowed;
  }

  public Attestation attestation(OffsiteMark archive) {
    return new Attestation(
        archive.copy(), archive.index(), 0, Objects.requireNonNullElse(archive.confirmedAt(), now));
  }
}
