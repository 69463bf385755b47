// SPDX-License-Identifier: Apache-2.0
/** Stores backups in Azure Blob Storage. */
@NullMarked
package io.quorumkeep.client.cli.azure;

import org.jspecify.annotations.NullMarked;
