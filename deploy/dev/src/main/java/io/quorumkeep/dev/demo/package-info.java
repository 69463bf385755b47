// SPDX-License-Identifier: Apache-2.0
/** The demos. Each runs against real processes, and fails if a step has the wrong result. */
@NullMarked
package io.quorumkeep.dev.demo;

import org.jspecify.annotations.NullMarked;
