// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.common;

/** The headers that carry W3C trace context from a client to a node. */
public final class TraceHeaders {
  public static final String PARENT = "traceparent";

  /** The {@link #PARENT} of each call in a coalesced batch, separated by commas. */
  public static final String PARENTS = "quorumkeep-traceparents";

  /** So many fit in half of the default limit for metadata. */
  public static final int MAX_PARENTS = 64;

  private TraceHeaders() {}
}
