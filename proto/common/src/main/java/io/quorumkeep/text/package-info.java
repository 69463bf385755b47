// SPDX-License-Identifier: Apache-2.0
/**
 * Reads text files as editors, mail programs and shells leave them. Whatever reads a file of text
 * begins here, so that all of it takes the same files.
 */
@NullMarked
package io.quorumkeep.text;

import org.jspecify.annotations.NullMarked;
