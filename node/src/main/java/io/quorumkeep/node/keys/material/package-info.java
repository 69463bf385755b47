// SPDX-License-Identifier: Apache-2.0
/**
 * Keys in use: their material is opened after the log has allowed and recorded the use.
 *
 * <p>{@link io.quorumkeep.node.keys.material.KeyUseSubmitter} sends uses through the log. {@link
 * io.quorumkeep.node.keys.material.KeyMaterialService} makes, wraps and opens material, and {@link
 * io.quorumkeep.node.keys.material.KeyRetriever} hands it out. Nothing here decides who may use a
 * key. ARCHITECTURE.md lists the caches on this way.
 *
 * <p><b>New material is bound to its version before the log gives out the number.</b> If another
 * rotation comes first, the node wraps new material and tries again. Such a lost race leaves no
 * audit record, because the request of the caller goes on.
 */
@NullMarked
package io.quorumkeep.node.keys.material;

import org.jspecify.annotations.NullMarked;
