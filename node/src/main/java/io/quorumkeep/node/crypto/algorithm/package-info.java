// SPDX-License-Identifier: Apache-2.0
/**
 * The catalog of algorithms: what kinds of keys there are, and what can be done with each.
 *
 * <p>Read {@link io.quorumkeep.node.crypto.algorithm.KeyKindRegistry} and {@link
 * io.quorumkeep.node.crypto.algorithm.SchemeRegistry} first: what is special about an algorithm
 * stands in one row there, and in one small class. What the JDK does well is here; what it lacks,
 * or does many times slower, is in {@code crypto.bc} as functions over bytes, which the rows name.
 *
 * <p>This package knows material and algorithms. It knows no versions, requests or rights. Bad
 * input leads to a {@link io.quorumkeep.node.crypto.InvalidCryptoInputException} or to {@code
 * false}, and to nothing else.
 */
@NullMarked
package io.quorumkeep.node.crypto.algorithm;

import org.jspecify.annotations.NullMarked;
