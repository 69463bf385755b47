// SPDX-License-Identifier: Apache-2.0
/** How a command is declared, configured and run, and how its errors are reported. */
@NullMarked
package io.quorumkeep.client.cli.command;

import org.jspecify.annotations.NullMarked;
