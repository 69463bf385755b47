// SPDX-License-Identifier: Apache-2.0
/**
 * The key lifecycle: which states it passes through, and what may happen to it in each.
 *
 * <p>Read {@link io.quorumkeep.node.domain.key.KeyEvent} first, then {@link
 * io.quorumkeep.node.domain.key.KeyDecider}, which turns a command into events, {@link
 * io.quorumkeep.node.domain.key.KeyEvolution}, which turns events into a key, and {@link
 * io.quorumkeep.node.domain.key.KeyUseRules}, which evaluates every use. States and transitions
 * follow NIST SP 800-57 Part 1 Rev. 5, section 7.
 *
 * <p><b>Keys and versions have states of their own, and the stricter one counts.</b> So it takes
 * one row to suspend a key of ten thousand versions.
 *
 * <p><b>What happens by itself is found by an index.</b> Each key and version says what its next
 * deadline is ({@code KeyDeadline}), and every change updates the index in the same write. The
 * leader works off what is due ({@code KeyLifecycleScheduler}) and looks at nothing else. Nothing
 * depends on its being in time, because dates are evaluated by log time when a key is used.
 *
 * <p><b>Counts of uses turn into dates.</b> When a version reaches its count of operations or
 * bytes, its next rotation is set to now. The rest goes the way of every deadline.
 *
 * <p><b>A key is destroyed at once, its versions in steps.</b> One event destroys a key of a
 * hundred million versions. From then on its versions are read as destroyed ({@code Key.seen}), and
 * they lose their material a thousand at a time. So no entry is too much work for a node, and a
 * restart continues where it was.
 *
 * <p><b>Escrow copies are in commands and rows, but not in events.</b> Events are kept forever, and
 * an escrow copy must be removable. Events have its digests.
 */
@NullMarked
package io.quorumkeep.node.domain.key;

import org.jspecify.annotations.NullMarked;
