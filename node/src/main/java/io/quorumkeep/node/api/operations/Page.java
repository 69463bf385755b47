// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list, as many items as were asked for and fit.
 *
 * @param messages the items
 * @param last the last item of the page, if there are others after it; else null
 */
record Page<S, T>(PageRequest request, List<T> messages, @Nullable S last) {
  /** The token of the next page; empty if this is the last. */
  String next(Function<S, String> afterLast) {
    return last == null ? "" : request.token(afterLast.apply(last));
  }
}
