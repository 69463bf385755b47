// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

import org.jspecify.annotations.Nullable;

/**
 * Where a request comes from.
 *
 * @param principal who asks, authenticated by the node that took the request
 * @param source address and port of the caller, for the audit record; at most 64 characters
 * @param front the protocol of the request, such as {@code vault}; empty for gRPC
 * @param keyExchange what TLS negotiated for the caller's connection; empty if that is not known
 * @param login how the caller authenticated; null for a node itself, and before feature level 17
 *     mostly for a certificate
 */
public record Origin(
    Principal principal, String source, String front, String keyExchange, @Nullable Login login) {
  private static final int MAX_SOURCE_LENGTH = 64;

  public Origin {
    if (source.length() > MAX_SOURCE_LENGTH) {
      throw new IllegalArgumentException("a source may have at most 64 characters");
    }
  }

  /** A caller of whom nothing else is known. */
  public Origin(Principal principal, String source) {
    this(principal, source, "", "", null);
  }

  public Account account() {
    return login == null ? Account.NONE : login.account();
  }

  public Origin with(Login other) {
    return new Origin(principal, source, front, keyExchange, other);
  }

  /** The same without its login, if that is only the certificate of the connection. */
  public Origin withoutCertificate() {
    return login != null && login.isCertificate()
        ? new Origin(principal, source, front, keyExchange, null)
        : this;
  }
}
