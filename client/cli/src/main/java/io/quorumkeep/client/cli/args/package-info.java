// SPDX-License-Identifier: Apache-2.0
/** Flags, and the parsers of their values: names, durations, times and addresses. No I/O. */
@NullMarked
package io.quorumkeep.client.cli.args;

import org.jspecify.annotations.NullMarked;
