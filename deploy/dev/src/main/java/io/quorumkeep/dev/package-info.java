// SPDX-License-Identifier: Apache-2.0
/** The {@code quorumkeep dev} command. Nothing in this module is for production use. */
@NullMarked
package io.quorumkeep.dev;

import org.jspecify.annotations.NullMarked;
