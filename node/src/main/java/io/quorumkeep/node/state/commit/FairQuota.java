// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.commit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number and total size of pending requests, and tracks each caller's share.
 *
 * <p>A caller gets at most half of the room that the others leave. So one alone gets a half, two
 * get a third each, and there is always something left for whoever comes next, without any setting.
 * Safe for use by many threads.
 */
final class FairQuota {
  private final int maxRequests;
  private final long maxBytes;
  private final Map<Object, Share> shares = new HashMap<>();
  private int requests;
  private long bytes;

  /** What one caller holds. It is there as long as that is something. */
  static final class Share {
    /** Those that are in no batch yet. Of the thread of the group commit only. */
    final Deque<PendingRequest> open = new ArrayDeque<>();

    /** Turns that it has to let pass. Of the thread of the group commit only. */
    int turnsOwed;

    private final Object caller;
    private int requests;
    private long bytes;

    private Share(Object caller) {
      this.caller = caller;
    }
  }

  FairQuota(int maxRequests, long maxBytes) {
    this.maxRequests = maxRequests;
    this.maxBytes = maxBytes;
  }

  synchronized int requests() {
    return requests;
  }

  synchronized int requestsOf(Object caller) {
    Share share = shares.get(caller);
    return share == null ? 0 : share.requests;
  }

  /** How many callers hold something. */
  synchronized int callers() {
    return shares.size();
  }

  /** False for a caller that holds nothing, which may get at least a part. */
  synchronized boolean lacksRoom(Object caller, int more) {
    Share share = shares.get(caller);
    return share != null && share.requests + more > maxRequests - (requests + more - 1);
  }

  /** Takes room for a request of so many bytes, to be left later; null if there is none. */
  synchronized @Nullable Share enter(Object caller, int size) {
    Share known = shares.get(caller);
    Share share = known == null ? new Share(caller) : known;
    if (share.requests + 1 > maxRequests - requests || share.bytes + size > maxBytes - bytes) {
      return null;
    }
    if (known == null) {
      shares.put(caller, share);
    }
    share.requests++;
    share.bytes += size;
    requests++;
    bytes += size;
    return share;
  }

  synchronized void leave(Share share, int size) {
    share.requests--;
    share.bytes -= size;
    requests--;
    bytes -= size;
    if (share.requests == 0) {
      shares.remove(share.caller);
    }
  }
}
