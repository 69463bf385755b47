// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.material;

import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.KeyKind;
import io.quorumkeep.node.crypto.algorithm.KeyKindRegistry;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what takes long to compute from the material of key pairs: public keys, and the long
 * form of private keys that are stored as seeds.
 *
 * <p>Private keys are wrapped here as they are in the store, under the secret of the same epoch. So
 * this memory helps nobody who could not open the store as well, and it opens no longer when that
 * secret is forgotten. It decides nothing: each use was evaluated by the log before.
 */
public final class ExpandedKeyCache {
  private static final int MAX_VERSIONS = 10_000;
  private static final long MAX_BYTES = 16L << 20;

  /** What an entry takes beside its keys. */
  private static final int ENTRY_BYTES = 256;

  private final KeyMaterialService materials;
  private final int maxVersions;
  private final long maxBytes;
  private final Map<KeyVersionName, Known> known =
      new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
  private long bytes;

  public ExpandedKeyCache(KeyMaterialService materials) {
    this(materials, MAX_VERSIONS, MAX_BYTES);
  }

  /** With other bounds. */
  ExpandedKeyCache(KeyMaterialService materials, int maxVersions, long maxBytes) {
    this.materials = materials;
    this.maxVersions = maxVersions;
    this.maxBytes = maxBytes;
  }

  /**
   * What is known of a version.
   *
   * @param stored the material that all of it was computed from
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Known(
      WrappedMaterial stored, byte @Nullable [] publicKey, @Nullable WrappedMaterial expanded) {
    int size() {
      return ENTRY_BYTES
          + stored.blob().length
          + (publicKey == null ? 0 : publicKey.length)
          + (expanded == null ? 0 : expanded.blob().length);
    }
  }

  /**
   * The public key of a version; null if it is a secret key. Nobody may change it.
   *
   * @param material opens the material, if it is needed
   */
  public byte @Nullable [] publicKey(KeyUseResult.Allowed use, Supplier<SecretBytes> material) {
    Known found = find(use);
    if (found != null && found.publicKey() != null) {
      return found.publicKey();
    }
    byte[] publicKey = kind(use).publicKey(material.get());
    if (publicKey != null) {
      remember(use, publicKey, found == null ? null : found.expanded());
    }
    return publicKey;
  }

  /**
   * The private key of a version in its long form, which the caller closes. Null if it has none.
   *
   * @param material opens the material, if it is needed
   */
  public @Nullable SecretBytes privateKey(
      KeyUseResult.Allowed use, Supplier<SecretBytes> material) {
    Known found = find(use);
    if (found != null && found.expanded() != null) {
      SecretBytes open = materials.openExpandedOrNull(use, found.expanded());
      if (open != null) {
        return open;
      }
    }
    SecretBytes expanded = kind(use).expand(material.get());
    if (expanded != null) {
      remember(
          use, found == null ? null : found.publicKey(), materials.wrapExpanded(use, expanded));
    }
    return expanded;
  }

  private static KeyKind kind(KeyUseResult.Allowed use) {
    return KeyKindRegistry.of(use.key().algorithm().label());
  }

  private static KeyVersionName nameOf(KeyUseResult.Allowed use) {
    return new KeyVersionName(use.key().name(), use.version().number());
  }

  private synchronized @Nullable Known find(KeyUseResult.Allowed use) {
    Known found = known.get(nameOf(use));
    return found != null && found.stored().equals(use.version().material()) ? found : null;
  }

  private synchronized void remember(
      KeyUseResult.Allowed use, byte @Nullable [] publicKey, @Nullable WrappedMaterial expanded) {
    WrappedMaterial stored = use.version().material();
    if (stored == null) {
      return;
    }
    Known next = new Known(stored, publicKey, expanded);
    Known before = known.put(nameOf(use), next);
    bytes += next.size() - (before == null ? 0 : before.size());
    Iterator<Known> oldest = known.values().iterator();
    while (known.size() > maxVersions || bytes > maxBytes) {
      bytes -= oldest.next().size();
      oldest.remove();
    }
  }
}
