// SPDX-License-Identifier: Apache-2.0
/**
 * Reproduces the defects of Apache Ratis 3.3.0 that touch safety or liveness.
 *
 * <p>Each test asserts the defective behaviour, and its comment says what would be right. A test
 * that fails after an upgrade points to a workaround in raft/README.md that may go.
 *
 * <p>No class of Quorumkeep may enter this package, so that a test can be attached to a bug report.
 */
@NullMarked
package io.quorumkeep.raft.ratis.upstream;

import org.jspecify.annotations.NullMarked;
