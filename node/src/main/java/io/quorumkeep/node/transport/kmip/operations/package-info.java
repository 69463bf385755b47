// SPDX-License-Identifier: Apache-2.0
/**
 * Translates KMIP's operations into requests of the public API.
 *
 * <p>One KMIP object is one key version. What KMIP knows beside that is in the version's
 * attributes, so nothing is stored here, and no access is decided here. All of it runs on the
 * plane's thread.
 */
@NullMarked
package io.quorumkeep.node.transport.kmip.operations;

import org.jspecify.annotations.NullMarked;
