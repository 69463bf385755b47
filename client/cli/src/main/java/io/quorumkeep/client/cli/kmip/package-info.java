// SPDX-License-Identifier: Apache-2.0
/** Enrolls KMIP clients: their grants, their certificates, and their configuration. */
@NullMarked
package io.quorumkeep.client.cli.kmip;

import org.jspecify.annotations.NullMarked;
