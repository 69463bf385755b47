// SPDX-License-Identifier: Apache-2.0
/**
 * The transit API of Vault and OpenBao, with their logins, as a protocol adapter of the HTTP plane.
 * A mount is a namespace. {@link io.quorumkeep.node.transport.http.vault.VaultAdapter} has the
 * paths.
 *
 * <p>It only translates. It knows keys, grants and the audit trail through the gateway alone. A
 * parameter that would change the result and cannot be honored is refused, and never ignored.
 */
@NullMarked
package io.quorumkeep.node.transport.http.vault;

import org.jspecify.annotations.NullMarked;
