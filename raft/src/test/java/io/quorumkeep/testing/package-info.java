// SPDX-License-Identifier: Apache-2.0
/** What the tests of this module and of those above it share. Nothing here knows the product. */
@NullMarked
package io.quorumkeep.testing;

import org.jspecify.annotations.NullMarked;
