// SPDX-License-Identifier: Apache-2.0
/**
 * Credentials, and the tokens that callers log in for. No secret enters this package.
 *
 * <p><b>The secret of a credential is derived, and a token is only hashed.</b> To check a signature
 * of AWS, a node needs the secret itself. So all secrets come from one key of the cluster, each
 * with a salt of its own, and that one key is all that epochs and backups must know of. A token is
 * sent as it is, so its digest is enough.
 *
 * <p><b>A credential has events, and a token has none.</b> Events are kept forever, and some
 * clients log in for each call.
 */
@NullMarked
package io.quorumkeep.node.domain.credential;

import org.jspecify.annotations.NullMarked;
