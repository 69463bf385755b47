// SPDX-License-Identifier: Apache-2.0
/**
 * The TLS identity of a process, read from PEM files and reloaded when they change.
 *
 * <p>Nodes use it on both of their planes, and the client uses it too, so that a certificate is
 * renewed everywhere in the same way. It is made of the JDK alone: each plane has a gRPC library of
 * its own, and says there what it does with an identity.
 *
 * <p><b>A resumed TLS session proves nothing new.</b> It shows the certificate with which it began,
 * and nobody checks that again. So peers and the Java client resume none, a node forgets those of
 * its clients when its certificate files change, and the peer plane checks the certificate of every
 * connection against the CAs of the moment.
 */
@NullMarked
package io.quorumkeep.tls;

import org.jspecify.annotations.NullMarked;
