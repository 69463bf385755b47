// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.trust;

import io.quorumkeep.node.domain.CertificateKeys;
import io.quorumkeep.node.domain.Principal;
import java.util.List;

/**
 * What one member has reported of its files.
 *
 * @param certificate that it shows its peers
 */
public record MemberTrust(
    String node, Principal principal, List<TrustedKey> keys, CertificateKeys certificate) {
  public MemberTrust {
    keys = TrustedKey.sorted(keys.stream());
  }

  /** Whether it could no longer serve. A retired CA beside another one does no harm. */
  public boolean isStoppedBy(Retirements retired) {
    List<TrustedKey> clientCas =
        keys.stream().filter(key -> key.kind() == TrustKind.CLIENT_CA).toList();
    return retired.revokes(principal.uri(), certificate)
        || keys.stream().anyMatch(key -> key.kind().receivesSecrets() && retired.has(key))
        || (!clientCas.isEmpty() && clientCas.stream().allMatch(retired::has));
  }
}
