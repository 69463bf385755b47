// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.batch;

import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.key.DestroyedVersion;
import io.quorumkeep.node.domain.key.EscrowCopy;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The values that the receiving node resolves before a request enters the log: whatever is random
 * or secret, and what only a node knows.
 *
 * @param material new key material, or null
 * @param newVersion the version that the material is bound to, where the request names none; else 0
 * @param image an escrow copy of the version for the archive, or null
 * @param imageFor the permission of the change that the escrow copy is made for, or null if it is
 *     made for its own sake
 * @param commitment SHA-256 of the payload that a version is recovered from, or the node's chain
 *     head at the record that a backup archive confirms; else null
 * @param members the members of the cluster, where they matter
 * @param nonce the salt of the secret of a credential, or SHA-256 of a token; else null
 * @param digests as in {@code NewVersion}
 * @param destroyed for a recovery with the keys of a backup; else null
 */
public record Settled(
    @Nullable WrappedMaterial material,
    int newVersion,
    @Nullable EscrowCopy image,
    @Nullable Permission imageFor,
    @Nullable Digest commitment,
    List<String> members,
    @Nullable Digest nonce,
    List<Digest> digests,
    @Nullable DestroyedVersion destroyed) {
  public static final Settled NOTHING = of(parts -> {});

  public Settled {
    members = List.copyOf(members);
    digests = List.copyOf(digests);
  }

  public Settled forVersion(int number) {
    return new Settled(
        material, number, image, imageFor, commitment, members, nonce, digests, destroyed);
  }

  public Settled with(List<Digest> ofMaterial) {
    return new Settled(
        material, newVersion, image, imageFor, commitment, members, nonce, ofMaterial, destroyed);
  }

  public static Settled ofMaterial(WrappedMaterial material, int newVersion) {
    return of(parts -> parts.material = material).forVersion(newVersion);
  }

  public static Settled ofEscrowCopy(EscrowCopy image, @Nullable Permission imageFor) {
    return of(parts -> {
      parts.image = image;
      parts.imageFor = imageFor;
    });
  }

  /** For a recovery; without material if the payload is of another version. */
  public static Settled ofPayload(Digest commitment, @Nullable WrappedMaterial material) {
    return of(parts -> {
      parts.commitment = commitment;
      parts.material = material;
    });
  }

  /** Without material if the keys of the backup do not open it. */
  public static Settled ofDestroyed(
      DestroyedVersion destroyed, @Nullable WrappedMaterial material) {
    return of(parts -> {
      parts.destroyed = destroyed;
      parts.material = material;
    });
  }

  public static Settled ofMembers(List<String> members) {
    return of(parts -> parts.members = members);
  }

  /** For a new secret or token. */
  public static Settled ofNonce(Digest nonce, @Nullable WrappedMaterial material) {
    return of(parts -> {
      parts.nonce = nonce;
      parts.material = material;
    });
  }

  private static Settled of(Consumer<Parts> setter) {
    Parts parts = new Parts();
    setter.accept(parts);
    return parts.settled();
  }

  /** Lets each factory name only the values that it has. */
  private static final class Parts {
    @Nullable WrappedMaterial material;
    @Nullable EscrowCopy image;
    @Nullable Permission imageFor;
    @Nullable Digest commitment;
    List<String> members = List.of();
    @Nullable Digest nonce;
    @Nullable DestroyedVersion destroyed;

    Settled settled() {
      return new Settled(
          material, 0, image, imageFor, commitment, members, nonce, List.of(), destroyed);
    }
  }
}
