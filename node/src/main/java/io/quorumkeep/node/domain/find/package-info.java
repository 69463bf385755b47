// SPDX-License-Identifier: Apache-2.0
/**
 * Key search: parses a filter and matches it against one key at a time.
 *
 * <p>{@link io.quorumkeep.node.domain.find.KeyFilter} is a subset of AIP-160 (docs/guides/find.md).
 * It knows keys only; who walks over them, and how far, is not its business.
 */
@NullMarked
package io.quorumkeep.node.domain.find;

import org.jspecify.annotations.NullMarked;
