// SPDX-License-Identifier: Apache-2.0
/** The HTTP client for servers outside the cluster. Nothing of the state may enter here. */
@NullMarked
package io.quorumkeep.node.runtime.http;

import org.jspecify.annotations.NullMarked;
