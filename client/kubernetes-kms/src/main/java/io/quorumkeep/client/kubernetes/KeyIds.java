// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.kubernetes;

import io.quorumkeep.client.DatedCiphertext;
import java.time.Instant;

/**
 * The key ids for Kubernetes: {@code <name of the version>@<its creation time>}. The name alone is
 * not unique, because a restored cluster may give it to other material, and the API server would
 * then keep a seed that nobody can decrypt. Older builds wrote the name alone.
 */
final class KeyIds {
  private String last = "";

  /** An older node sends no time. The id then stays, so that it does not flap during an upgrade. */
  synchronized String of(DatedCiphertext answer) {
    Instant created = answer.versionCreateTime();
    if (created != null) {
      last = answer.keyVersion() + "@" + created;
    } else if (!versionName(last).equals(answer.keyVersion())) {
      last = answer.keyVersion();
    }
    return last;
  }

  static String versionName(String keyId) {
    int at = keyId.indexOf('@', keyId.lastIndexOf('/'));
    return at < 0 ? keyId : keyId.substring(0, at);
  }
}
