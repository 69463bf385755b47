// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.credential;

import io.quorumkeep.node.domain.Resource;

/** How many tokens one request revoked. */
public record RevokedTokens(int count) implements Resource {}
