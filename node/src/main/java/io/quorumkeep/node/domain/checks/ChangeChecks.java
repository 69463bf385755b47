// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.checks;

import io.quorumkeep.node.domain.AliasName;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.checkpoint.CheckpointKey;
import io.quorumkeep.node.domain.credential.CredentialKey;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.key.AliasChange;
import io.quorumkeep.node.domain.key.AliasChanged;
import io.quorumkeep.node.domain.key.AttributeRules;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyDecider;
import io.quorumkeep.node.domain.key.KeyDecision;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.offsite.OffsiteRule;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides changes of keys and aliases. Grants and approvals are checked before.
 *
 * @param now log time
 */
public record ChangeChecks(State state, OffsiteRule offsite, Instant now) {
  public static final Rejection EPOCH_STALE =
      new Rejection(
          RejectionReason.EPOCH_STALE, "the epoch changed while the material was being wrapped");

  private static final Rejection PENDING_DELETION =
      new Rejection(
          RejectionReason.DESTRUCTION_SCHEDULED, "the key is pending deletion; cancel that first");

  /** What these checks read. */
  public interface State {
    /** The feature level whose rules apply. */
    int featureLevel();

    @Nullable Key key(KeyName name);

    /** Null if there is no such key or version, and for the number 0. */
    @Nullable KeyVersion versionOf(@Nullable Key key, int number);

    /** The policy that a new key must meet; null if the caller must not learn of it. */
    @Nullable NamespacePolicy policyForNew(KeyName name);

    /** Whether a key of this name was lost in a restore. */
    boolean isLost(KeyName name);

    /** How many numbers after the current version a cluster before a restore may have used. */
    int versionsLost(@Nullable Key key);

    /** The version that has this value of the attribute Name. */
    AttributeRules.@Nullable Holder holder(String namespace, String name);

    /** Whether all new material in these events is wrapped under the current epoch. */
    boolean isOfThisEpoch(List<KeyEvent> events);

    /** The key that an alias names; null if there is no such alias. */
    @Nullable KeyName alias(AliasName name);

    int aliasCount(String namespace);
  }

  /**
   * Decides a change of a key.
   *
   * @param refusedIfPendingDeletion whether it is refused while the key's destruction is scheduled
   */
  public KeyDecision decide(
      KeyCommand asked, Principal principal, boolean refusedIfPendingDeletion) {
    Key key = state.key(asked.name());
    Rejection refusal = refusal(asked, key, refusedIfPendingDeletion);
    if (refusal != null) {
      return new KeyDecision.Rejected(refusal);
    }
    KeyVersion version = state.versionOf(key, asked.version());
    KeyDecision decision =
        AttributeRules.withUniqueNames(
            KeyDecider.decide(key, version, asked, now, principal, state.versionsLost(key)),
            wanted -> state.holder(asked.name().namespace(), wanted));
    if (decision instanceof KeyDecision.Accepted accepted) {
      refusal =
          state.isOfThisEpoch(accepted.events()) ? offsite.refusal(accepted.events()) : EPOCH_STALE;
    }
    return refusal == null ? decision : new KeyDecision.Rejected(refusal);
  }

  private @Nullable Rejection refusal(
      KeyCommand asked, @Nullable Key key, boolean refusedIfPendingDeletion) {
    Rejection weak = asked instanceof KeyCommand.Create create ? refusalByPolicy(create) : null;
    if (weak != null) {
      return weak;
    }
    if (CheckpointKey.forbids(asked, key, state.featureLevel())) {
      return CheckpointKey.RESERVED;
    }
    if (CredentialKey.forbids(asked, key, state.featureLevel())) {
      return CredentialKey.RESERVED;
    }
    if (key != null) {
      return refusedIfPendingDeletion && key.schedule().destruction() != null
          ? PENDING_DELETION
          : null;
    }
    return asked instanceof KeyCommand.Create && state.isLost(asked.name())
        ? KeyDecider.NAME_LOST
        : null;
  }

  private @Nullable Rejection refusalByPolicy(KeyCommand.Create create) {
    NamespacePolicy policy = state.policyForNew(create.name());
    return policy == null ? null : policy.refusal(create.name().namespace(), create.algorithm());
  }

  /** Why an alias cannot be changed like this; null if it can. */
  public @Nullable Rejection refusal(AliasChange asked) {
    KeyName before = state.alias(asked.name());
    Rejection refusal = asked.refusal(keyOrNull(before), keyOrNull(asked.key()));
    boolean isFull =
        refusal == null
            && before == null
            && state.featureLevel() >= AliasChanged.SINCE
            && state.aliasCount(asked.name().namespace()) >= AliasChange.MAX_IN_NAMESPACE;
    return isFull ? AliasChange.TOO_MANY : refusal;
  }

  /** The keys that a change leads an alias away from and to. Its caller needs rights on both. */
  public List<KeyName> keysOf(AliasChange asked) {
    return Stream.of(state.alias(asked.name()), asked.key()).filter(Objects::nonNull).toList();
  }

  private @Nullable Key keyOrNull(@Nullable KeyName name) {
    return name == null ? null : state.key(name);
  }
}
