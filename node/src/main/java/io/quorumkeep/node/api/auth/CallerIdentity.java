// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.auth;

import io.quorumkeep.node.domain.Login;
import io.quorumkeep.node.domain.Principal;
import org.jspecify.annotations.Nullable;

/** The authenticated identity of a caller, and how it was proved. */
public record CallerIdentity(Principal principal, @Nullable Login login) {}
