// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import io.quorumkeep.common.Hashing;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks proofs of the Merkle trees of RFC 6962, in the way of RFC 9162, section 2.1. */
public final class MerkleProofs {
  public static final int HASH_BYTES = 32;

  private MerkleProofs() {}

  /** SHA-256 of all parts, one after the other. */
  public static byte[] sha256(byte[]... parts) {
    return Hashing.sha256(parts);
  }

  /** Whether a tree has {@code entry} at this index. */
  public static boolean includes(
      long size, byte[] root, long index, byte[] entry, List<byte[]> path) {
    return index >= 0 && index < size && climbs(index, size - 1, leaf(entry), path, null, root);
  }

  /**
   * Whether the new tree begins with all leaves of the old one. Every tree extends the empty one.
   */
  public static boolean isExtension(
      long oldSize, byte[] oldRoot, long size, byte[] root, List<byte[]> proof) {
    if (oldSize == 0 || oldSize == size) {
      return proof.isEmpty() && (oldSize == 0 || Arrays.equals(oldRoot, root));
    }
    if (oldSize < 0 || oldSize > size || proof.isEmpty()) {
      return false;
    }
    // The way begins at the last whole subtree of the old tree. If that is all of it, it is known.
    int level = Long.numberOfTrailingZeros(oldSize);
    boolean isWhole = Long.bitCount(oldSize) == 1;
    byte[] start = isWhole ? oldRoot : proof.get(0);
    List<byte[]> path = isWhole ? proof : proof.subList(1, proof.size());
    return climbs((oldSize - 1) >> level, (size - 1) >> level, start, path, oldRoot, root);
  }

  /**
   * Follows a path from a node up to the root.
   *
   * @param last the index of the last node on the level of the start
   * @param leftRoot what the start and all that is left of it must give; null for anything
   */
  private static boolean climbs(
      long index,
      long last,
      byte[] start,
      List<byte[]> path,
      byte @Nullable [] leftRoot,
      byte[] root) {
    byte[] left = start;
    byte[] all = start;
    Iterator<byte[]> siblings = path.iterator();
    for (long at = index, end = last; end > 0; at >>= 1, end >>= 1) {
      boolean isRight = (at & 1) == 1;
      if (isRight || at < end) {
        if (!siblings.hasNext()) {
          return false;
        }
        byte[] sibling = siblings.next();
        all = isRight ? node(sibling, all) : node(all, sibling);
        left = isRight ? node(sibling, left) : left;
      }
    }
    return !siblings.hasNext()
        && Arrays.equals(all, root)
        && (leftRoot == null || Arrays.equals(left, leftRoot));
  }

  /** The hash of an entry. */
  public static byte[] leaf(byte[] entry) {
    return sha256(new byte[] {0}, entry);
  }

  /** The hash of two subtrees. */
  public static byte[] node(byte[] left, byte[] right) {
    return sha256(new byte[] {1}, left, right);
  }
}
