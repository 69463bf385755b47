// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;

/**
 * Tells a leader that a listener which came in has caught up.
 *
 * <p>Ratis 3.3.0 does that for new voters only. A new listener then never hears that it belongs to
 * the cluster: it takes the log, but refuses to vote when it is made a voter later, and while it is
 * down no other node can come in. Ratis keeps the method to itself.
 */
final class ListenerCatchUpWorkaround {
  private static final MethodHandle CATCH_UP = catchUp();

  private final RaftServer.Division division;
  private final FollowerInfo follower;
  private boolean done;

  ListenerCatchUpWorkaround(RaftServer.Division division, FollowerInfo follower) {
    this.division = division;
    this.follower = follower;
  }

  /** Does so once, when the follower is a listener of the cluster. */
  void poll() {
    if (!done && division.getRaftConf().getPeer(follower.getId(), RaftPeerRole.LISTENER) != null) {
      try {
        CATCH_UP.invoke(follower);
      } catch (Throwable e) {
        throw new IllegalStateException("cannot notify Ratis of a listener", e);
      }
      done = true;
    }
  }

  private static MethodHandle catchUp() {
    try {
      Class<?> info = Class.forName("org.apache.ratis.server.impl.FollowerInfoImpl");
      return MethodHandles.privateLookupIn(info, MethodHandles.lookup())
          .findVirtual(info, "catchUp", MethodType.methodType(void.class));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Ratis adds listeners differently", e);
    }
  }
}
