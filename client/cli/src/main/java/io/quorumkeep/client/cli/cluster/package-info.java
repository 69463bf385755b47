// SPDX-License-Identifier: Apache-2.0
/** Commands that operate the cluster: status, members, unsealing, upgrades and erasure. */
@NullMarked
package io.quorumkeep.client.cli.cluster;

import org.jspecify.annotations.NullMarked;
