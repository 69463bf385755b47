// SPDX-License-Identifier: Apache-2.0
/**
 * Authentication: maps a certificate, a secret or a token to a principal.
 *
 * <p>What a principal may do is decided elsewhere, in the log ({@code domain.policy}). Nothing here
 * writes to the log, because the caller is not known yet.
 */
@NullMarked
package io.quorumkeep.node.api.auth;

import org.jspecify.annotations.NullMarked;
