// SPDX-License-Identifier: Apache-2.0
/**
 * Benchmarks: one load process against a real cluster, or against what it is compared with, on one
 * machine.
 *
 * <p>{@link io.quorumkeep.bench.BenchMain} reads the options; a {@link
 * io.quorumkeep.bench.LoadTarget} is what is loaded, a {@link io.quorumkeep.bench.LoadGenerator}
 * keeps a number of calls in flight and measures them. docs/reference/performance.md has figures
 * and how to read them.
 */
@NullMarked
package io.quorumkeep.bench;

import org.jspecify.annotations.NullMarked;
