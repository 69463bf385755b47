// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit.confirm;

import io.quorumkeep.node.domain.batch.Fingerprint;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.RaftStatus;
import io.quorumkeep.raft.ReplicaFaultException;
import io.quorumkeep.raft.ReplicaFaultException.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The voters in Raft's configuration, as one node sees them.
 *
 * @param others without that node
 */
record Voters(List<PeerId> others, boolean includeSelf) {
  static Voters of(RaftStatus status) {
    List<PeerId> voters = new ArrayList<>();
    for (Peer member : status.members()) {
      if (member.voter()) {
        voters.add(member.id());
      }
    }
    boolean includeSelf = voters.remove(status.self());
    return new Voters(voters, includeSelf);
  }

  boolean isOnlySelf() {
    return includeSelf && others.isEmpty();
  }

  /** The fault of this node if a majority has computed {@code theirs} for the entry, else null. */
  @Nullable ReplicaFaultException verdict(FingerprintHistory.Entry entry, Fingerprint theirs) {
    List<PeerId> agreeing =
        others.stream().filter(voter -> theirs.equals(entry.mismatches().get(voter))).toList();
    if (2 * agreeing.size() <= others.size() + (includeSelf ? 1 : 0)) {
      return null;
    }
    String where = " at log index " + theirs.index() + " than the majority " + agreeing;
    return theirs.isOfSameEntry(entry.state().fingerprint())
        ? new ReplicaFaultException(Kind.DIVERGED, "this node has a different state" + where)
        : new ReplicaFaultException(
            Kind.HOLDS_LOST_ENTRIES, "this node applied a different entry" + where);
  }
}
