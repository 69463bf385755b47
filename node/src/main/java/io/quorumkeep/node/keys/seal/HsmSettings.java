// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import java.nio.file.Path;

/**
 * A key in a hardware security module or another PKCS#11 token.
 *
 * @param library what the maker of the HSM ships to reach it
 * @param slot the number of the slot that the HSM is in
 * @param key the label of the key
 * @param pinFile the PIN of the user, in a file that only its owner can read
 */
public record HsmSettings(Path library, long slot, String key, Path pinFile) {}
