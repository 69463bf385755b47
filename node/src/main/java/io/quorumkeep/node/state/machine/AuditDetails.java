// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Restore;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.governance.Proposal;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.KmipLifecycleChanges;
import io.quorumkeep.node.domain.key.VersionAttribute;
import io.quorumkeep.node.domain.policy.AssociatedField;
import io.quorumkeep.node.domain.policy.Conditions;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.Network;
import io.quorumkeep.node.domain.policy.Role;
import io.quorumkeep.node.domain.policy.WeeklyHours;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What audit records show beside the request: enough to know what was done, or agreed to, without
 * looking elsewhere. The fields of the request itself are shown as the schema says.
 */
final class AuditDetails {
  /** Of a call that failed after a use was allowed: the audit record of that use. */
  static final String ALLOWED_BY = "allowed_by";

  private AuditDetails() {}

  static List<Detail> of(CommandBody.Refusal refusal) {
    return Stream.of(
            new Detail("call", refusal.call()),
            new Detail("error", refusal.error()),
            new Detail(
                ALLOWED_BY, refusal.allowedBy() == 0 ? "" : Long.toString(refusal.allowedBy())))
        .filter(detail -> !detail.value().isEmpty())
        .toList();
  }

  /** The new values of the attributes of KMIP's life cycle that a command changed. */
  static List<Detail> ofLifecycle(@Nullable KeyVersion before, List<KeyEvent> events) {
    for (KeyEvent event : events) {
      if (event instanceof KeyEvent.AttributesSet set) {
        return KmipLifecycleChanges.details(
            before == null ? List.of() : before.attributes(), set.attributes());
      }
    }
    return List.of();
  }

  /** What a search asks for: the names of its attributes, and the values of Name. */
  static List<Detail> ofSearch(List<VersionAttribute> wanted) {
    String attributes =
        wanted.stream()
            .map(VersionAttribute::name)
            .distinct()
            .sorted()
            .collect(Collectors.joining(","));
    return Stream.of(
            new Detail("attributes", attributes),
            new Detail("names", String.join(",", VersionAttribute.namesIn(wanted))))
        .filter(detail -> !detail.value().isEmpty())
        .toList();
  }

  /**
   * Which attributes a command changed, the Names that its version has now, and the versions that
   * lost one to it. Other values are only in the events, because they may be long.
   */
  static List<Detail> ofAttributes(@Nullable KeyVersion before, List<KeyEvent> events) {
    List<Detail> details = new ArrayList<>(0);
    List<String> losers = new ArrayList<>(0);
    for (KeyEvent event : events) {
      if (event instanceof KeyEvent.AttributesSet set && details.isEmpty()) {
        List<VersionAttribute> old = before == null ? List.of() : before.attributes();
        String changed =
            Stream.concat(old.stream(), set.attributes().stream())
                .filter(each -> old.contains(each) != set.attributes().contains(each))
                .map(VersionAttribute::name)
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
        details.add(new Detail("attributes", changed));
        details.add(
            new Detail("names", String.join(",", VersionAttribute.namesIn(set.attributes()))));
      } else if (event instanceof KeyEvent.AttributesSet loss) {
        losers.add(new KeyVersionName(loss.name(), loss.version()).toString());
      }
    }
    if (!losers.isEmpty()) {
      details.add(new Detail("name_taken_from", String.join(",", losers)));
    }
    details.removeIf(detail -> detail.value().isEmpty());
    return details;
  }

  /** A grant that is taken back. */
  static List<Detail> ofRevoked(Grant grant) {
    List<Detail> details =
        new ArrayList<>(
            List.of(
                new Detail("principal", grant.principal().text()),
                new Detail("resource", grant.resource().text()),
                of("permissions", grant.permissions()),
                new Detail("effect", grant.effect().name())));
    details.addAll(ofConditions(grant.conditions()));
    if (!grant.role().isEmpty()) {
      details.add(new Detail("role", Role.PREFIX + grant.role()));
    }
    return details;
  }

  private static List<Detail> ofConditions(Conditions conditions) {
    return Stream.of(
            new Detail("conditions.expire_time", Objects.toString(conditions.expiresAt(), "")),
            new Detail(
                "conditions.hours",
                conditions.hours().stream()
                    .map(WeeklyHours::text)
                    .collect(Collectors.joining(","))),
            new Detail(
                "conditions.networks",
                conditions.networks().stream().map(Network::text).collect(Collectors.joining(","))),
            new Detail(
                "conditions.associated_data",
                conditions.associatedData().stream()
                    .map(AssociatedField::text)
                    .collect(Collectors.joining(","))),
            new Detail(
                "conditions.uses_per_day",
                conditions.usesPerDay() == 0 ? "" : Long.toString(conditions.usesPerDay())))
        .filter(detail -> !detail.value().isEmpty())
        .toList();
  }

  static Detail of(String name, List<Permission> permissions) {
    return new Detail(
        name, permissions.stream().map(Permission::name).collect(Collectors.joining(",")));
  }

  /** What is done to a proposal, and what that is for; nothing more if there is none. */
  static List<Detail> of(String change, @Nullable Proposal proposal) {
    if (proposal == null) {
      return List.of(new Detail("change", change));
    }
    List<Detail> details = new ArrayList<>(of(change, proposal.action()));
    details.add(1, new Detail("proposer", proposal.proposer().uri()));
    return List.copyOf(details);
  }

  static List<Detail> of(String change, GuardedAction action) {
    List<Detail> details = new ArrayList<>();
    details.add(new Detail("change", change));
    details.add(new Detail("proposed_operation", action.operation().name()));
    details.add(new Detail("proposed_resource", action.target()));
    if (!action.digest().isEmpty()) {
      details.add(new Detail("digest", action.digest()));
    }
    NamespacePolicy policy = action.policy();
    if (policy != null) {
      details.addAll(of(policy));
    }
    return details;
  }

  static List<Detail> of(NamespacePolicy policy) {
    List<Detail> details =
        new ArrayList<>(
            List.of(
                new Detail(
                    "algorithms",
                    policy.algorithms().isEmpty()
                        ? "all"
                        : policy.algorithms().stream()
                            .map(Enum::name)
                            .collect(Collectors.joining(","))),
                new Detail("minimum_strength_bits", Integer.toString(policy.minimumStrengthBits())),
                new Detail(
                    "approvals",
                    policy.approvals().entrySet().stream()
                        .map(needed -> needed.getKey() + "=" + needed.getValue())
                        .collect(Collectors.joining(","))),
                new Detail("proposal_lifetime", policy.proposalLifetime().toString())));
    Duration maxLease = policy.maxLease();
    if (maxLease != null) {
      details.add(new Detail("max_lease", maxLease.toString()));
    }
    if (policy.maxKeys() != 0) {
      details.add(new Detail("max_keys", Integer.toString(policy.maxKeys())));
    }
    if (!policy.managedBy().isEmpty()) {
      details.add(new Detail("managed_by", policy.managedBy()));
    }
    return details;
  }

  /** What a restore lost, as far as that is known. */
  static List<Detail> ofLoss(Restore restore) {
    return restore.lostRecords() == null
        ? List.of()
        : List.of(
            new Detail("lost_records", restore.lostRecords().toString()),
            new Detail("replayed_records", Long.toString(restore.replayedRecords())));
  }

  /** Something that happened by itself. */
  static List<Detail> ofDue(KeyEvent event) {
    List<Detail> details = new ArrayList<>();
    details.add(new Detail("scheduled", "true"));
    if (event instanceof KeyEvent.DestructionCancelled cancelled) {
      details.add(new Detail("reason", cancelled.reason()));
    } else if (event instanceof KeyEvent.DestructionScheduled scheduled) {
      details.add(
          new Detail(
              "after", Duration.between(scheduled.occurredAt(), scheduled.dueAt()).toString()));
    } else if (event instanceof KeyEvent.ExpiryWarned warned) {
      details.add(new Detail("period", warned.end().name()));
      details.add(new Detail("days_left", Integer.toString(warned.days())));
    } else if (event instanceof KeyEvent.Destroyed destroyed && destroyed.left() > 0) {
      details.add(new Detail("versions_left", Integer.toString(destroyed.left())));
    } else if (event instanceof KeyEvent.Archived archived) {
      details.add(new Detail("image_digest", archived.image().toString()));
      details.add(new Detail("commitment", archived.commitment().toString()));
    }
    return details;
  }
}
