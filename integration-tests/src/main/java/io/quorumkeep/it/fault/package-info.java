// SPDX-License-Identifier: Apache-2.0
/**
 * Tools that inject faults into the disks, clocks and network of a local cluster.
 *
 * <p>They affect only the cluster's own processes and files. Scenarios and the storm decide when to
 * use them, and check the outcome.
 */
@NullMarked
package io.quorumkeep.it.fault;

import org.jspecify.annotations.NullMarked;
