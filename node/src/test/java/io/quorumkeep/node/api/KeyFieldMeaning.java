// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

/** What docs/reference/key-states.md says about each field of a key. */
final class KeyFieldMeaning {
  private KeyFieldMeaning() {}

  static String of(String field) {
    return switch (field) {
      case "name" -> "The full name. It is never used again, not even after destruction.";
      case "algorithm" -> "What the material is made for. Set when the key is created.";
      case "state" -> "The state of the key as a whole.";
      case "current_version" -> "The version that is handed out if the caller names none.";
      case "create_time" -> "When the key was created.";
      case "creator" -> "The principal that created it.";
      case "originator_usage_period" -> "How long a version can protect.";
      case "recipient_usage_period" -> "How long a version can process.";
      case "labels" -> "Names and values of your own, to find keys by.";
      case "etag" -> "Changes whenever the key changes.";
      case "usages" -> "What the key is for. Set when the key is created.";
      case "owner" -> "Who is responsible for the key.";
      case "description" -> "A free-form description.";
      case "deletable" -> "Whether the key and its versions may be destroyed.";
      case "exportable" -> "Whether its material may leave the cluster.";
      case "mirrored" ->
          "Whether each version gets an [archive image](../guides/archive.md) before it is revoked or"
              + " destroyed.";
      case "rotation_policy" -> "When the key is rotated by itself.";
      case "usage_budget" -> "How many operations and bytes a version may protect.";
      case "scheduled_activation_time" -> "When a `PRE_ACTIVE` key becomes `ACTIVE` by itself.";
      case "next_rotation_time" -> "When the key is rotated by itself next.";
      case "scheduled_destruction_time" -> "When the key is destroyed, if that is planned.";
      case "revocation_reason" -> "Why the key was revoked, if it was.";
      case "compromise_time" -> "When it was compromised, if it was.";
      default -> throw new AssertionError("say what " + field + " means");
    };
  }
}
