// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.node.domain.DomainEvent;
import io.quorumkeep.node.domain.Principal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of a namespace was made, replaced or deleted.
 *
 * @param settings from now on; null if it was deleted
 */
public record NamespaceChanged(
    String namespace, Instant occurredAt, Principal principal, @Nullable NamespaceSettings settings)
    implements DomainEvent {}
