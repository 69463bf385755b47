// SPDX-License-Identifier: Apache-2.0
/**
 * The unseal keys, recovery keys and CAs that the members trust, and what is retired or revoked.
 * Only fingerprints enter it: no files, and no certificates.
 */
@NullMarked
package io.quorumkeep.node.domain.trust;

import org.jspecify.annotations.NullMarked;
