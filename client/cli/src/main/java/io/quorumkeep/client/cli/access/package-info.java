// SPDX-License-Identifier: Apache-2.0
/** Commands for access control: grants, credentials, namespace policies and proposals. */
@NullMarked
package io.quorumkeep.client.cli.access;

import org.jspecify.annotations.NullMarked;
