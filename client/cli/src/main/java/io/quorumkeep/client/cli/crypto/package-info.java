// SPDX-License-Identifier: Apache-2.0
/** Commands that encrypt, decrypt, sign and verify messages and files. */
@NullMarked
package io.quorumkeep.client.cli.crypto;

import org.jspecify.annotations.NullMarked;
