// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.batch;

import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.RestoreHandling;

/**
 * Reads requests of the public API when the log is applied: a port, since the domain does not know
 * their messages. Every node must read the same from the same bytes.
 */
public interface RequestReader {
  /**
   * Reads a request. Never throws for what is in it: a request that breaks a rule is {@link
   * ParsedRequest.Unreadable}.
   *
   * @param featureLevel at the place of the request in the log
   */
  ParsedRequest read(CommandBody.Request request, int featureLevel);

  /** What the schema declares for the method that an audit record stands for. */
  RestoreHandling afterRestore(AuditRecord record);
}
