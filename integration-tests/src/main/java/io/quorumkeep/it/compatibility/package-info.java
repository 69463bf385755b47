// SPDX-License-Identifier: Apache-2.0
/**
 * Backward compatibility: the present build is compared with each state under {@code
 * src/test/resources/released}, and uses what that state wrote. {@code deploy/bin/released add}
 * adds the present state, and nothing here names one.
 */
@NullMarked
package io.quorumkeep.it.compatibility;

import org.jspecify.annotations.NullMarked;
