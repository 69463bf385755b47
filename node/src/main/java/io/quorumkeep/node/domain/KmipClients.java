// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells KMIP clients from other principals, whichever API they call. */
public final class KmipClients {
  private static final Pattern SPIFFE_ID =
      Pattern.compile("spiffe://.*?/kmip/([A-Za-z0-9][A-Za-z0-9._-]{0,62})(/.*)?");

  private KmipClients() {}

  /** The namespace in a SPIFFE ID with the path {@code /kmip/NAMESPACE/NAME}; otherwise null. */
  public static @Nullable String namespaceOf(Principal principal) {
    Matcher path = SPIFFE_ID.matcher(principal.uri());
    return path.matches() ? path.group(1) : null;
  }
}
