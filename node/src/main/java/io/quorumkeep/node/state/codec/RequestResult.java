// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.Resource;
import org.jspecify.annotations.Nullable;

/**
 * The result of a request, stored so that retries are idempotent.
 *
 * @param requestHash of what was asked
 * @param sequence the audit record
 * @param reason why it was refused, or null if it was accepted. The words for people are made where
 *     it is answered: they may differ between builds, and this must not
 * @param resource what it changed, as it was in the reply; null if the reply shows nothing
 */
public record RequestResult(
    long requestHash,
    long sequence,
    @Nullable RejectionReason reason,
    @Nullable Resource resource) {}
