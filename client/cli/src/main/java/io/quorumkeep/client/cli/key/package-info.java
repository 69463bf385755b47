// SPDX-License-Identifier: Apache-2.0
/** Commands for the life cycle of a key, from creation to destruction and recovery. */
@NullMarked
package io.quorumkeep.client.cli.key;

import org.jspecify.annotations.NullMarked;
