// SPDX-License-Identifier: Apache-2.0
/**
 * What Bouncy Castle does for the node: elliptic curves, post-quantum algorithms, Argon2id, X.509
 * and CMS. The only package that imports it.
 *
 * <p>{@link io.quorumkeep.node.crypto.bc.KeyPairFormats} has all kinds of key pairs. Around it are
 * functions over bytes, which the catalog in {@code crypto.algorithm} names in its rows. They know
 * nothing of that catalog.
 *
 * <p>{@link io.quorumkeep.node.crypto.bc.Argon2Kdf} and {@link
 * io.quorumkeep.node.crypto.bc.CmsEscrowSealer} implement ports of {@code crypto}. {@link
 * io.quorumkeep.node.crypto.bc.DevelopmentPki} and {@link
 * io.quorumkeep.node.crypto.bc.CertificateDirectory} make certificates for trying the cluster out;
 * production brings its own.
 */
@NullMarked
package io.quorumkeep.node.crypto.bc;

import org.jspecify.annotations.NullMarked;
