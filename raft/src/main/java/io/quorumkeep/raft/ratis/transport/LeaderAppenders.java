// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeerId;

/** Reaches the appenders of a leader: one for each follower, and none on other members. */
public final class LeaderAppenders {
  private final Set<EagerCommitAppender> appenders = ConcurrentHashMap.newKeySet();

  void add(EagerCommitAppender appender) {
    appenders.add(appender);
  }

  void remove(EagerCommitAppender appender) {
    appenders.remove(appender);
  }

  public void announce(long commitIndex) {
    appenders.forEach(appender -> appender.announce(commitIndex));
  }

  /** The match index of each follower that has entries to acknowledge. */
  Map<RaftPeerId, Long> followersBehind() {
    Map<RaftPeerId, Long> behind = new HashMap<>();
    for (EagerCommitAppender appender : appenders) {
      if (appender.awaitsAcknowledgment()) {
        behind.put(appender.getFollowerId(), appender.getFollower().getMatchIndex());
      }
    }
    return behind;
  }
}
