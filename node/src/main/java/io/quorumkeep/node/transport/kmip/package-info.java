// SPDX-License-Identifier: Apache-2.0
/**
 * The KMIP plane: TTLV over mTLS.
 *
 * <p>This package listens, authenticates, and bounds connections, messages and time. It knows no
 * operation, and nothing here blocks.
 */
@NullMarked
package io.quorumkeep.node.transport.kmip;

import org.jspecify.annotations.NullMarked;
