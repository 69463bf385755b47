// SPDX-License-Identifier: Apache-2.0
/**
 * Crypto-shredding: rewraps live material under a new epoch secret, then destroys the old secret on
 * every member.
 *
 * <p><b>The coordinator passes a barrier before it destroys anything.</b> After a restart, the
 * state can be older than the secrets on disk. Without the barrier, the current secret could look
 * like an old one.
 */
@NullMarked
package io.quorumkeep.node.keys.erasure;

import org.jspecify.annotations.NullMarked;
