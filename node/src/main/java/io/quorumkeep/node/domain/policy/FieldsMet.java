// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the log learns of the associated data of a use: which of the fields that the grants ask for
 * it has. The data itself stays on the node that took the request. So the log and the records hold
 * no text of it but what an administrator wrote into a grant.
 *
 * @param newestGrant the highest {@link Grant#sequence} among the grants that it was compared with
 * @param malformed whether the data is not a list of fields
 * @param fields as the grants name them
 */
public record FieldsMet(long newestGrant, boolean malformed, List<AssociatedField> fields) {
  /** Of a use that was compared with no grant. */
  public static final FieldsMet NOT_COMPARED = new FieldsMet(0, false, List.of());

  private static final String MEETS = "associated_data_meets";
  private static final String MALFORMED = "associated_data_malformed";

  public FieldsMet {
    fields = List.copyOf(fields);
  }

  /**
   * Compares associated data with grants.
   *
   * @param asking what {@link GrantSet#askingForFields} gives
   */
  public static FieldsMet compare(byte[] data, List<Grant> asking) {
    long newest = asking.stream().mapToLong(Grant::sequence).max().orElse(0);
    List<AssociatedField> given = AssociatedField.allIn(data);
    if (given == null) {
      return new FieldsMet(newest, true, List.of());
    }
    return new FieldsMet(
        newest,
        false,
        asking.stream()
            .flatMap(grant -> grant.conditions().associatedData().stream())
            .filter(asked -> asked.isMetBy(given))
            .distinct()
            .sorted(Comparator.comparing(AssociatedField::text))
            .toList());
  }

  /** What the record of a use says. It was compared with all grants before that record. */
  public static FieldsMet of(AuditRecord record) {
    return new FieldsMet(
        record.sequence(),
        record.details().stream().anyMatch(detail -> detail.name().equals(MALFORMED)),
        record.details().stream()
            .filter(detail -> detail.name().equals(MEETS))
            .flatMap(detail -> Stream.of(detail.value().split(",", -1)))
            .map(AssociatedField::parse)
            .toList());
  }

  /** Whether the data was compared with a grant that is in force and is about the use. */
  public boolean wasComparedWith(Grant grant) {
    return grant.sequence() <= newestGrant;
  }

  /** Malformed data counts against the caller: it has the fields of every deny, and of no allow. */
  public boolean has(AssociatedField field, GrantEffect effect) {
    return malformed ? effect == GrantEffect.DENY : fields.contains(field);
  }

  /** What an audit record shows. This text is part of the replicated state. */
  public List<Detail> details() {
    if (fields.isEmpty()) {
      return malformed ? List.of(new Detail(MALFORMED, "true")) : List.of();
    }
    return List.of(
        new Detail(
            MEETS, fields.stream().map(AssociatedField::text).collect(Collectors.joining(","))));
  }
}
