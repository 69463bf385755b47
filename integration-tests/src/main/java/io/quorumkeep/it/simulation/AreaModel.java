// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.state.store.StateReader;
import java.util.Set;

/** A part of the {@link ReferenceModel} with a state of its own. */
interface AreaModel {
  /** The operations of the audit records that it judges. */
  Set<String> operations();

  /** Why a request whose caller has the permission should have been refused; or "". */
  String evaluate(AuditRecord record, SimRequest call);

  /** Takes over what an allowed request changed. */
  void follow(AuditRecord record, SimRequest call);

  /** What the cluster should hold. */
  Object expected();

  /** What it does hold, in the same form. */
  Object found(StateReader state);
}
