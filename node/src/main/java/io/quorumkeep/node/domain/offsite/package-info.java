// SPDX-License-Identifier: Apache-2.0
/**
 * The off-site rule: a version can be used only after enough copies outside the site hold it.
 *
 * <p>Marks are audit sequences, because every change has one and a retried request remembers it.
 * Versions that wait are kept apart from their own rows, so a key use costs no lookup while nothing
 * waits.
 *
 * <p>No clock, randomness or I/O may enter.
 */
@NullMarked
package io.quorumkeep.node.domain.offsite;

import org.jspecify.annotations.NullMarked;
