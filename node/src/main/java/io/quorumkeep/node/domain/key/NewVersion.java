// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import io.quorumkeep.node.domain.Digest;
import java.util.ArrayList;
import java.util.List;

/**
 * What a creation or a rotation says of its version, beside the material.
 *
 * @param digests SHA-256 of generated material, and of its public key if it has one. Imported
 *     material has none: it may be a password, and a digest would confirm guesses
 * @param registered whether the caller sent the material without wrapping it
 */
public record NewVersion(
    List<VersionAttribute> attributes, List<Digest> digests, boolean registered) {
  public static final NewVersion PLAIN = new NewVersion(List.of(), List.of(), false);

  public NewVersion {
    attributes = List.copyOf(attributes);
    digests = List.copyOf(digests);
  }

  /** The events that make a version, followed by the one that gives it its attributes. */
  List<KeyEvent> after(List<KeyEvent> events) {
    if (attributes.isEmpty()) {
      return events;
    }
    KeyEvent first = events.get(0);
    List<KeyEvent> all = new ArrayList<>(events);
    all.add(
        new KeyEvent.AttributesSet(
            first.name(), first.occurredAt(), first.version(), attributes, digests));
    return all;
  }
}
