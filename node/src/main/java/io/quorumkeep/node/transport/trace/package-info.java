// SPDX-License-Identifier: Apache-2.0
/**
 * The spans of calls over gRPC and HTTP, and their export. Of what is in a message, a span has only
 * the request IDs and the audit sequence numbers.
 */
@NullMarked
package io.quorumkeep.node.transport.trace;

import org.jspecify.annotations.NullMarked;
