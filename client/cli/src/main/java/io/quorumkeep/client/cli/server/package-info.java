// SPDX-License-Identifier: Apache-2.0
/** Commands that start a server: the console, the witness and the Kubernetes KMS provider. */
@NullMarked
package io.quorumkeep.client.cli.server;

import org.jspecify.annotations.NullMarked;
