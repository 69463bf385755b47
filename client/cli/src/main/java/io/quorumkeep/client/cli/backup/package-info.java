// SPDX-License-Identifier: Apache-2.0
/** Commands that create, verify and expire backups, in a directory or in S3. */
@NullMarked
package io.quorumkeep.client.cli.backup;

import org.jspecify.annotations.NullMarked;
