// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

/** What docs/reference/key-states.md says about each field of a key. */
final class KeyFieldMeaning {
  private KeyFieldMeaning() {}

  static String of(String field) {
    return switch (field) {
      case "name" -> "The full name. It is never reused, not even after destruction.";
      case "algorithm" -> "The key type. Set when the key is created.";
      case "state" -> "The state of the key as a whole.";
      case "current_version" -> "The version that is used if the caller specifies none.";
      case "create_time" -> "When the key was created.";
      case "creator" -> "The principal that created it.";
      case "originator_usage_period" -> "How long a version can protect.";
      case "recipient_usage_period" -> "How long a version can process.";
      case "labels" -> "Your own name-value pairs, for filtering.";
      case "etag" -> "Changes whenever the key changes.";
      case "usages" -> "What the key is for. Set when the key is created.";
      case "owner" -> "Who is responsible for the key.";
      case "description" -> "A free-form description.";
      case "managed_by" -> "The manager of the manifest that declares the key.";
      case "deletable" -> "Whether the key and its versions may be destroyed.";
      case "exportable" -> "Whether its material may leave the cluster.";
      case "mirrored" ->
          "Whether each version gets an [escrow copy](../guides/escrow.md) before it is revoked or"
              + " destroyed.";
      case "rotation_policy" -> "When the key is rotated automatically.";
      case "usage_budget" -> "How many operations and bytes a version may protect.";
      case "scheduled_activation_time" -> "When a `PRE_ACTIVE` key is due to be activated.";
      case "next_rotation_time" -> "When the key is next rotated automatically.";
      case "scheduled_destruction_time" -> "When the key is destroyed, if scheduled.";
      case "revocation_reason" -> "Why the key was revoked, if it was.";
      case "compromise_time" -> "When it was compromised, if it was.";
      case "waiting_version" ->
          "The newest version, while it waits to be"
              + " [off-site](../operations/backup.md#off-site-policy).";
      case "traits" -> "Its [traits](../guides/crypto.md#key-traits). Set when the key is created.";
      case "version_limits" ->
          "[Which versions](../guides/crypto.md#version-limits) may protect and process.";
      case "compact_ciphertexts" ->
          "Whether the Vault API [omits the"
              + " header](../guides/crypto.md#ciphertexts-without-a-header).";
      case "import_target" ->
          "The only key that it [imports"
              + " material](../guides/crypto.md#import-byok-and-export) for, if any.";
      default -> throw new AssertionError("say what " + field + " means");
    };
  }
}
