// SPDX-License-Identifier: Apache-2.0
/** Commands that read and verify the audit trail, its checkpoints and reports. */
@NullMarked
package io.quorumkeep.client.cli.audit;

import org.jspecify.annotations.NullMarked;
