// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.manifest;

import com.google.protobuf.Message;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateRoleRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.NamespacePolicy;
import io.quorumkeep.v1.SetAliasRequest;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a manifest can declare. A resource's spec is the API request that would create it. */
public enum ResourceKind {
  POLICY(
      SetNamespacePolicyRequest.newBuilder()
          .setPolicy(NamespacePolicy.getDefaultInstance())
          .build()),
  KEY(CreateKeyRequest.newBuilder().setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256).build()),
  ALIAS(SetAliasRequest.getDefaultInstance()),
  ROLE(CreateRoleRequest.getDefaultInstance()),
  GRANT(CreateGrantRequest.newBuilder().setEffect(Effect.EFFECT_ALLOW).build());

  private static final List<ManifestField> POLICY_FIELDS =
      List.of(
          POLICY.field("algorithms", "policy.algorithms", "The algorithms allowed for new keys."),
          POLICY.field(
              "minimumStrength",
              "policy.minimum_strength_bits",
              "The minimum security strength of new keys, 112 to 256 bits. Default: 128."),
          POLICY.field(
              "approvals",
              "policy.required_approvals",
              "How many others must approve each operation, 0 to 5. Default: 1."),
          POLICY.field(
              "proposalLifetime",
              "policy.proposal_lifetime",
              "The maximum lifetime of a proposal, 5m to 30d. Default: 1d."),
          POLICY.field(
              "maxLease",
              "policy.max_lease",
              "How long a client may cache a data key, 1s to 24h. Default: 5m."),
          POLICY.field(
              "maxKeys",
              "policy.max_keys",
              "How many keys that are not destroyed it may have, up to 100,000. Default: no"
                  + " limit."));

  private static final List<ManifestField> KEY_FIELDS =
      List.of(
          KEY.field("algorithm", "algorithm", "Immutable. Default: AES_256."),
          KEY.field("usages", "usages", "Immutable. The default depends on the algorithm."),
          KEY.field("macSecret", "traits.mac_secret", "Immutable. A second secret for HMACs."),
          KEY.field("derived", "traits.derived", "Immutable. A key is derived for each context."),
          KEY.field(
              "convergent",
              "traits.convergent",
              "Immutable. Equal plaintexts give equal ciphertexts."),
          KEY.field(
              "compactCiphertexts",
              "compact_ciphertexts",
              "Whether the Vault API omits the ciphertext header."),
          KEY.field("owner", "owner", "Who is responsible for the key."),
          KEY.field("description", "description", "One line of text."),
          KEY.field("labels", "labels", "Up to 50 names with values."),
          KEY.field(
              "exportable", "exportable", "Whether material may leave the cluster. Default: true."),
          KEY.field("deletable", "deletable", "Whether the key may be destroyed. Default: true."),
          KEY.field(
              "mirrored",
              "mirrored",
              "Whether a version needs an escrow copy before it is revoked or destroyed."),
          KEY.field(
              "protectFor", "originator_usage_period", "How long a new version may protect data."),
          KEY.field(
              "processFor", "recipient_usage_period", "How long a new version may process data."),
          KEY.field("withoutEnd", "without_end", "No cryptoperiod, instead of the NIST defaults."),
          KEY.field("rotateEvery", "rotation_policy.period", "The rotation period, such as 90d."),
          KEY.field(
              "rotateAfterOperations",
              "rotation_policy.max_operations",
              "Rotate after this many operations per version."),
          KEY.field(
              "rotateAfterBytes",
              "rotation_policy.max_bytes",
              "Rotate after this many bytes per version."),
          KEY.field(
              "maxOperations",
              "usage_budget.max_operations",
              "The maximum number of protect operations per version."),
          KEY.field(
              "maxBytes",
              "usage_budget.max_bytes",
              "The maximum number of bytes that a version protects."));

  /** An alias is written as this one value, not as a map. */
  static final ManifestField ALIAS_TARGET =
      ALIAS.field("key", "key_id", "The name of a key in the same namespace.");

  private static final List<ManifestField> ROLE_FIELDS =
      List.of(
          ROLE.field("description", "description", "One line of text."),
          ROLE.field("permissions", "permissions", "What a grant of this role allows."));

  private static final List<ManifestField> GRANT_FIELDS =
      List.of(
          GRANT.field("effect", "effect", "A deny overrides every allow. Default: allow."),
          GRANT.field(
              "principal",
              "principal",
              "A SPIFFE ID, which may end with /*, or group:ISSUER/NAME."),
          GRANT.field(
              "resource", "resource", "pay/card, pay/card-*, pay/*, or '*' for everything."),
          GRANT.field("role", "role", "A built-in or custom role, instead of permissions."),
          GRANT.field("permissions", "permissions", "What is allowed or denied."),
          GRANT.field("until", "conditions.expire_time", "When it expires: 2031-03-01T00:00:00Z."),
          GRANT.field("hours", "conditions.hours", "Time windows: Mon-Fri 08:00-18:00 +01:00."),
          GRANT.field("networks", "conditions.networks", "Source networks: 10.1.0.0/16."),
          GRANT.field(
              "associatedData",
              "conditions.associated_data",
              "Required fields of the associated data: tenant=acme."),
          GRANT.field(
              "usesPerDay", "conditions.uses_per_day", "The quota of key uses per UTC day."));

  @SuppressWarnings("ImmutableEnumChecker") // Protobuf messages are immutable.
  private final Message defaults;

  ResourceKind(Message defaults) {
    this.defaults = defaults;
  }

  private ManifestField field(String name, String path, String description) {
    return new ManifestField(
        name, path, MessageFieldParser.find(defaults.getDescriptorForType(), path), description);
  }

  Message defaults() {
    return defaults;
  }

  public List<ManifestField> fields() {
    return switch (this) {
      case POLICY -> POLICY_FIELDS;
      case KEY -> KEY_FIELDS;
      case ALIAS -> List.of(ALIAS_TARGET);
      case ROLE -> ROLE_FIELDS;
      case GRANT -> GRANT_FIELDS;
    };
  }

  /** A resource needs exactly one field from each of these lists. */
  List<List<String>> required() {
    return switch (this) {
      case POLICY, KEY, ALIAS -> List.of();
      case ROLE -> List.of(List.of("permissions"));
      case GRANT ->
          List.of(List.of("principal"), List.of("resource"), List.of("role", "permissions"));
    };
  }

  /** The fields that a spec sets, as a manifest spells them. Empty for null. */
  public Map<String, Object> values(@Nullable Message spec) {
    Map<String, Object> values = new LinkedHashMap<>();
    if (spec != null) {
      fields()
          .forEach(field -> field.get(spec).ifPresent(value -> values.put(field.name(), value)));
    }
    return values;
  }

  public List<ManifestField> differences(Message one, Message other) {
    return fields().stream().filter(field -> !field.get(one).equals(field.get(other))).toList();
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
