// SPDX-License-Identifier: Apache-2.0
/**
 * Runs published test vectors over the catalog of algorithms, by the same methods that the node
 * calls.
 *
 * <p>Read {@link io.quorumkeep.it.vectors.VectorResults} first, which evaluates a case, and then a
 * reader, such as {@link io.quorumkeep.it.vectors.SecretKeyVectors}. {@link
 * io.quorumkeep.it.vectors.WycheproofReader} and {@link io.quorumkeep.it.vectors.NistVectorFiles}
 * know which reader a file needs. The project holds no vector files; {@code deploy/bin/verify
 * vectors --dir DIR} runs those of a folder.
 */
@NullMarked
package io.quorumkeep.it.vectors;

import org.jspecify.annotations.NullMarked;
