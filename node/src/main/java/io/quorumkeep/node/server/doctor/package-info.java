// SPDX-License-Identifier: Apache-2.0
/**
 * Diagnoses a running or stopped node, and says how to repair it.
 *
 * <p>It knows the configuration, the machine and the other members. It opens neither the store nor
 * the log, since the node may be using them, and it reads no secret but the private keys of the
 * certificates.
 */
@NullMarked
package io.quorumkeep.node.server.doctor;

import org.jspecify.annotations.NullMarked;
