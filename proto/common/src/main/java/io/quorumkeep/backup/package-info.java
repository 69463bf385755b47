// SPDX-License-Identifier: Apache-2.0
/**
 * What a backup consists of, and the places where one is kept, for those who write, check and
 * restore it: {@code docs/internals/formats.md} has the bytes.
 *
 * <p>A continuous backup is a {@link io.quorumkeep.backup.BackupArchive}, which a {@link
 * io.quorumkeep.backup.BackupFollower} writes.
 *
 * <p>Nothing here keeps a key. Whoever opens a backup brings the cipher along.
 */
@NullMarked
package io.quorumkeep.backup;

import org.jspecify.annotations.NullMarked;
