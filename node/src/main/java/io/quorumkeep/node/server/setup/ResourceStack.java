// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.setup;

import io.quorumkeep.raft.ReplicaFaultException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes resources in the reverse order of their creation, also after a startup that failed. */
public final class ResourceStack implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceStack.class);

  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  public <T extends AutoCloseable> T add(T resource) {
    resources.push(resource);
    return resource;
  }

  public void onClose(Runnable action) {
    resources.push(action::run);
  }

  /** Closes all of them, and then throws if one failed for another reason than corrupt data. */
  @Override
  public void close() {
    RuntimeException failure = new IllegalStateException("cannot close all parts of the node");
    while (!resources.isEmpty()) {
      try {
        resources.pop().close();
      } catch (Exception e) {
        if (ReplicaFaultException.find(e) == null) {
          failure.addSuppressed(e);
        } else {
          LOG.warn("found corrupt data while closing", e);
        }
      }
    }
    if (failure.getSuppressed().length > 0) {
      throw failure;
    }
  }
}
