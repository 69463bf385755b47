// SPDX-License-Identifier: Apache-2.0
/**
 * The console: pages on loopback, and the API as JSON for them, with the identity and the rights of
 * the command line.
 *
 * <p>Start at {@link io.quorumkeep.client.console.ConsoleServer}. The pages are the resources of
 * this package. No key material and no plaintext enters here, and nothing here decides what a
 * principal may do: the cluster evaluates and records every request.
 */
@NullMarked
package io.quorumkeep.client.console;

import org.jspecify.annotations.NullMarked;
