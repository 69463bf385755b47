// SPDX-License-Identifier: Apache-2.0
/**
 * Small helpers that several modules need. They depend only on the JDK, and are not a public API.
 */
@NullMarked
package io.quorumkeep.common;

import org.jspecify.annotations.NullMarked;
