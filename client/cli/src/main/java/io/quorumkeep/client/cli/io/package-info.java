// SPDX-License-Identifier: Apache-2.0
/** What commands read and write: the terminal, files, tables, JSON and exit codes. */
@NullMarked
package io.quorumkeep.client.cli.io;

import org.jspecify.annotations.NullMarked;
