// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

/**
 * Who is calling: the URI in the caller's certificate.
 *
 * @param uri a SPIFFE id ({@code spiffe://trust-domain/path}) as long as the SPIFFE ID standard
 *     allows: lower case in the trust domain, and in both parts only what the standard allows, so
 *     that there is one way to write each and bytes can be compared
 */
public record Principal(String uri) {
  /** The bytes that a principal may have at every feature level. */
  public static final int ALWAYS_ALLOWED = 255;

  private static final String SCHEME = "spiffe://";
  private static final int MAX_LENGTH = 2_048;
  private static final int MAX_TRUST_DOMAIN = 255;

  public Principal {
    if (uri.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "a SPIFFE ID may have at most "
              + MAX_LENGTH
              + " bytes, but this one has "
              + uri.length());
    }
    if (!isWellFormed(uri)) {
      throw new IllegalArgumentException(
          "a principal must be a SPIFFE ID with a trust domain and a path, such as"
              + " spiffe://example.org/payments, using letters, digits, \".\", \"-\" and \"_\"");
    }
  }

  private static boolean isWellFormed(String uri) {
    if (!uri.startsWith(SCHEME)) {
      return false;
    }
    String rest = uri.substring(SCHEME.length());
    int slash = rest.indexOf('/');
    return slash > 0
        && slash <= MAX_TRUST_DOMAIN
        && slash < rest.length() - 1
        && hasOnlyAllowed(rest, slash)
        && !rest.endsWith("/")
        && !rest.contains("//")
        && !(rest + "/").contains("/./")
        && !(rest + "/").contains("/../");
  }

  private static boolean hasOnlyAllowed(String rest, int endOfTrustDomain) {
    for (int i = 0; i < rest.length(); i++) {
      char c = rest.charAt(i);
      boolean everywhere =
          (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_' || c == '.';
      boolean inPath = (c >= 'A' && c <= 'Z') || c == '/';
      if (!everywhere && (i < endOfTrustDomain || !inPath)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public String toString() {
    return uri;
  }
}
