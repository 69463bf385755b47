// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.audit.LostChange;
import io.quorumkeep.node.domain.key.KmipLifecycle.Field;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How the attributes of a {@link KmipLifecycle} may change, are audited, and are replayed. */
public final class KmipLifecycleChanges {
  private static final String REMOVED = "none";

  /** One field of one half. */
  private record Slot(Field field, boolean isPublic) {
    static final List<Slot> ALL =
        Stream.of(false, true)
            .flatMap(half -> Stream.of(Field.values()).map(field -> new Slot(field, half)))
            .toList();

    @Nullable String in(List<VersionAttribute> attributes) {
      return new KmipLifecycle(attributes, isPublic).value(field);
    }

    String detailName() {
      return (isPublic ? "public_key." : "") + field.name().toLowerCase(Locale.ROOT);
    }
  }

  private KmipLifecycleChanges() {}

  /**
   * Refuses a change that takes back what is settled: a date that has passed, the usage mask, the
   * object type, a compromise or a destruction.
   */
  public static @Nullable Rejection refusal(
      List<VersionAttribute> before, List<VersionAttribute> after, Instant now) {
    for (Slot slot : Slot.ALL) {
      String was = slot.in(before);
      if (was != null && !mayBecome(slot.field, was, slot.in(after), now)) {
        return new Rejection(
            RejectionReason.KEY_STATE_FORBIDS,
            "the attribute \"" + slot.field.label() + "\" has taken effect, and must stay " + was);
      }
    }
    return null;
  }

  private static boolean mayBecome(Field field, String was, @Nullable String next, Instant now) {
    return switch (field) {
      case OBJECT_TYPE, USAGE_MASK, COMPROMISE_DATE, DESTROYED -> was.equals(next);
      case ACTIVATION_DATE, PROCESS_START_DATE, PROTECT_STOP_DATE, DEACTIVATION_DATE ->
          Instant.parse(was).isAfter(now) || (next != null && !Instant.parse(next).isAfter(now));
    };
  }

  /** The new value of each field that changed, for the audit record. */
  public static List<Detail> details(List<VersionAttribute> before, List<VersionAttribute> after) {
    return Slot.ALL.stream()
        .filter(slot -> !Objects.equals(slot.in(before), slot.in(after)))
        .map(slot ->
            new Detail(slot.detailName(), Objects.requireNonNullElse(slot.in(after), REMOVED)))
        .toList();
  }

  /** Whether a record names a field but not its value, as those of earlier feature levels do. */
  public static boolean lacksValues(LostChange change) {
    List<String> changed = change.list("attributes", Function.identity());
    return Stream.of(Field.values())
        .filter(field -> changed.contains(field.label()))
        .anyMatch(field ->
            Stream.of(false, true)
                .allMatch(half -> change.detail(new Slot(field, half).detailName()).isEmpty()));
  }

  /**
   * The attributes with those values of a lost change that restrict. An Activation Date is taken as
   * it is, because a database whose key is Pre-Active again does not start.
   */
  public static List<VersionAttribute> replayed(
      List<VersionAttribute> restored, LostChange change) {
    List<VersionAttribute> all = new ArrayList<>(restored);
    for (Slot slot : Slot.ALL) {
      String lost = change.detail(slot.detailName());
      String had = slot.in(restored);
      if (!lost.isEmpty() && !lost.equals(REMOVED)) {
        VersionAttribute next =
            slot.field.attribute(
                had == null ? lost : stricter(slot.field, had, lost), slot.isPublic);
        if (had == null) {
          all.add(next);
        } else {
          all.set(all.indexOf(slot.field.attribute(had, slot.isPublic)), next);
        }
      }
    }
    return VersionAttribute.checked(all);
  }

  private static String stricter(Field field, String had, String lost) {
    return switch (field) {
      case OBJECT_TYPE, COMPROMISE_DATE, DESTROYED -> had;
      case USAGE_MASK -> Long.toString(Long.parseLong(had) & Long.parseLong(lost));
      case ACTIVATION_DATE -> lost;
      case PROCESS_START_DATE -> Instant.parse(lost).isAfter(Instant.parse(had)) ? lost : had;
      case PROTECT_STOP_DATE, DEACTIVATION_DATE ->
          Instant.parse(lost).isBefore(Instant.parse(had)) ? lost : had;
    };
  }
}
