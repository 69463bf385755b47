// SPDX-License-Identifier: Apache-2.0
/** Stores backups in Google Cloud Storage. */
@NullMarked
package io.quorumkeep.client.cli.gcs;

import org.jspecify.annotations.NullMarked;
