// SPDX-License-Identifier: Apache-2.0
/**
 * Who is calling, by a token that somebody else has signed: SPIRE, Kubernetes, a system for CI.
 *
 * <p>Each node checks the signature with the keys that it has read itself. The log then judges the
 * end of the token and the rights of its principal. Nothing of the state may enter here.
 */
@NullMarked
package io.quorumkeep.node.api.jwt;

import org.jspecify.annotations.NullMarked;
