// SPDX-License-Identifier: Apache-2.0
/**
 * Authentication by JWTs of external issuers, such as SPIRE, Kubernetes or a CI system.
 *
 * <p>Each node checks the signature with the keys that it has read itself. The log then evaluates
 * the end of the token and the rights of its principal. Nothing of the state may enter here.
 */
@NullMarked
package io.quorumkeep.node.api.jwt;

import org.jspecify.annotations.NullMarked;
