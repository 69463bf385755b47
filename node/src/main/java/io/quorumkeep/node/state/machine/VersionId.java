// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.KeyName;

/** One version of one key. */
record VersionId(KeyName key, int version) {}
