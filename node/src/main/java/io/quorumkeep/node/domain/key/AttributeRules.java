// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.node.domain.RejectionReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decides changes of attributes, and keeps each Name on at most one version of a namespace. */
public final class AttributeRules {
  private AttributeRules() {}

  /** The version that has a Name, as it is now. */
  public record Holder(Key key, KeyVersion version) {
    public boolean isGivenUp() {
      return version.state() == KeyState.DESTROYED
          || version.destruction() != null
          || key.schedule().destruction() != null;
    }
  }

  static KeyDecision set(
      @Nullable Key key,
      @Nullable KeyVersion version,
      KeyCommand.SetAttributes command,
      Instant now) {
    if (key == null || version == null) {
      return key == null ? KeyDecider.keyNotFound() : KeyDecider.versionNotFound();
    }
    if (version.state() == KeyState.DESTROYED) {
      return KeyDecider.rejected(
          RejectionReason.KEY_STATE_FORBIDS, "version is DESTROYED; its attributes are read-only");
    }
    return key.isAt(command.expectedRevision())
        ? KeyDecider.accepted(
            new KeyEvent.AttributesSet(
                key.name(), now, version.number(), command.attributes(), List.of()))
        : KeyDecider.etagMismatch(key, command.expectedRevision());
  }

  /**
   * Refuses a decision that gives a version the Name of another. If that one is destroyed or
   * scheduled for destruction, or if its key is being rotated, it loses the Name instead. So
   * neither a canceled destruction nor a recovery can make a Name ambiguous.
   *
   * @param holders finds the version in the namespace that has a Name
   */
  public static KeyDecision withUniqueNames(
      KeyDecision decision, Function<String, @Nullable Holder> holders) {
    if (!(decision instanceof KeyDecision.Accepted accepted)
        || !(accepted.events().get(accepted.events().size() - 1)
            instanceof KeyEvent.AttributesSet set)) {
      return decision;
    }
    boolean rotates = accepted.events().get(0) instanceof KeyEvent.Rotated;
    List<String> names = VersionAttribute.namesIn(set.attributes());
    List<KeyEvent> events = new ArrayList<>(accepted.events());
    for (String name : names) {
      Holder holder = holders.apply(name);
      boolean isSameKey = holder != null && holder.key().name().equals(set.name());
      if (holder == null || (isSameKey && holder.version().number() == set.version())) {
        continue;
      }
      if (!holder.isGivenUp() && !(rotates && isSameKey)) {
        return KeyDecider.rejected(
            RejectionReason.NAME_TAKEN, "another version has the Name \"" + name + "\"");
      }
      KeyEvent loss = without(holder, names, set.occurredAt());
      if (!events.contains(loss)) {
        events.add(loss);
      }
    }
    return new KeyDecision.Accepted(events);
  }

  private static KeyEvent without(Holder holder, List<String> names, Instant now) {
    List<VersionAttribute> kept =
        holder.version().attributes().stream()
            .filter(each -> !each.isName() || !names.contains(each.value()))
            .toList();
    return new KeyEvent.AttributesSet(
        holder.key().name(), now, holder.version().number(), kept, List.of());
  }
}
