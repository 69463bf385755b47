// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.history;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Reason;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.UseKind;
import io.quorumkeep.node.domain.key.UseRules;
import io.quorumkeep.node.domain.policy.Grants;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A question: may this principal do this to that key?
 *
 * @param resource the name of the key
 * @param source address and port of the caller; empty if they are not known
 */
public record Access(Principal principal, Permission permission, String resource, String source) {

  /** Whether it asks for the use of a key: then the key itself is judged too. */
  public boolean isUse() {
    return UseKind.of(permission) != null;
  }

  /**
   * Why not, or null: what would have been said of the request, had it come then.
   *
   * @param past the key, with the version that a release asks for
   * @param now log time of then
   */
  public @Nullable Rejection judge(Grants all, PastKey past, Instant now) {
    Grants grants = all.at(now, source);
    if (!grants.allow(principal, permission, resource)) {
      return new Rejection(
          Reason.PERMISSION_DENIED, grants.denial(principal, permission, resource).text());
    }
    UseKind kind = UseKind.of(permission);
    return kind == null ? null : judgeUse(kind, grants, past, now);
  }

  private @Nullable Rejection judgeUse(UseKind kind, Grants grants, PastKey past, Instant now) {
    Key key = past.key();
    KeyVersion version = past.version();
    boolean mayUseCompromised =
        key != null
            && version != null
            && version.state().orStricter(key.state()) == KeyState.COMPROMISED
            && grants.allow(principal, Permission.RETRIEVE_COMPROMISED_KEY, resource);
    return UseRules.check(key, version, kind, mayUseCompromised, now);
  }
}
