// SPDX-License-Identifier: Apache-2.0
/** Stores backups in S3 or in an S3-compatible server. */
@NullMarked
package io.quorumkeep.client.cli.s3;

import org.jspecify.annotations.NullMarked;
