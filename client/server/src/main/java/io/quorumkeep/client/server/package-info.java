// SPDX-License-Identifier: Apache-2.0
/**
 * What the small servers of the command line have in common: the console, the witness and the KMS
 * provider for Kubernetes. Nothing of what they serve may enter here.
 */
@NullMarked
package io.quorumkeep.client.server;

import org.jspecify.annotations.NullMarked;
