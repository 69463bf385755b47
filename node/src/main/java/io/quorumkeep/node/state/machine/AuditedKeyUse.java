// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.audit.AuditDecision;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyUseVariant;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.policy.FieldsMet;
import io.quorumkeep.node.domain.policy.KeyUseContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What counts of a use. The audit record of the use says the same, and is its durable form.
 *
 * @param operations protecting operations, which count against the budget of the key
 */
record AuditedKeyUse(VersionId version, long operations, long bytes) {
  /** How many bytes a use is to protect, if said. */
  private static final String BYTES = "bytes";

  private static final Map<String, KeyUseKind> KINDS = new LinkedHashMap<>();

  static {
    for (KeyUseKind kind : KeyUseKind.values()) {
      KINDS.put(kind.permission().name(), kind);
    }
  }

  /**
   * A use that was allowed.
   *
   * @param version the one that it turned out to be for
   */
  static AuditedKeyUse of(CommandBody.Use use, VersionId version) {
    return new AuditedKeyUse(version, use.protecting(), use.bytes());
  }

  /** What the record of a use says about its size, its associated data and its counterpart. */
  static List<Detail> details(CommandBody.Use use) {
    if (!use.counterpart().isEmpty()) {
      String name = use.kind() == KeyUseKind.EXPORT_KEY ? "recipient_sha256" : "target";
      return Stream.concat(
              details(use.with("")).stream(), Stream.of(new Detail(name, use.counterpart())))
          .toList();
    }
    FieldsMet met = use.fieldsMet();
    return met == null
        ? size(use)
        : Stream.concat(size(use).stream(), met.details().stream()).toList();
  }

  /** What the record says about the variant of a use; null if it means nothing for this version. */
  static @Nullable Detail detail(KeyUseVariant variant, Key key, KeyVersion version) {
    return switch (variant) {
      case PLAIN -> null;
      case HEADERLESS ->
          variant.readsVaultFormat(key, version) ? new Detail("ciphertext_format", "vault") : null;
      case PKCS1 -> key.algorithm().withPkcs1() == null ? null : new Detail("padding", "pkcs1v15");
      case MAC_SECRET -> new Detail("secret", "mac");
    };
  }

  private static List<Detail> size(CommandBody.Use use) {
    return use.operations() <= 1 && use.bytes() == 0
        ? List.of()
        : List.of(
            new Detail(KeyUseContext.OPERATIONS, Long.toString(use.operations())),
            new Detail(BYTES, Long.toString(use.bytes())));
  }

  /** The use that a record is of; null if it is of something else, or of a use that was refused. */
  static @Nullable AuditedKeyUse of(AuditRecord record) {
    KeyUseKind kind = KINDS.get(record.operation());
    if (kind == null || record.decision() != AuditDecision.ALLOWED) {
      return null;
    }
    return new AuditedKeyUse(
        new VersionId(KeyName.parse(record.resource()), record.version()),
        kind.protects() ? amount(record, KeyUseContext.OPERATIONS, 1) : 0,
        amount(record, BYTES, 0));
  }

  private static long amount(AuditRecord record, String name, long usual) {
    for (Detail detail : record.details()) {
      if (detail.name().equals(name)) {
        return Long.parseLong(detail.value());
      }
    }
    return usual;
  }
}
