// SPDX-License-Identifier: Apache-2.0
/**
 * {@code quorumkeep migrate}: copies the keys of a transit mount from Vault or OpenBao.
 *
 * <p>Start at {@code VaultMigration}. It sends ordinary requests, and keeps nothing on the local
 * disk: what a later run must know is in the labels of the keys. Key material arrives wrapped for
 * the cluster. Only the HMAC secrets pass through this process in the clear, as byte arrays.
 */
@NullMarked
package io.quorumkeep.client.cli.migrate;

import org.jspecify.annotations.NullMarked;
