// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.checkpoint;

import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.Sha256;
import io.quorumkeep.node.domain.audit.ChainHead;
import java.util.ArrayList;
import java.util.List;

/**
 * The right edge of a Merkle tree of RFC 6962, which is all that it needs to grow. Its entries are
 * the heads of the audit chain, so each leaf also covers all records before it.
 *
 * @param firstSequence the record of the first leaf
 * @param edge the roots of its largest whole subtrees from left to right, one for each bit of the
 *     size
 * @param stateDigest covers all events since the tree began
 */
public record AuditTree(long firstSequence, long size, List<Digest> edge, Digest stateDigest) {
  private static final byte[] LEAF = {0};

  /** Is told of each inner node when its subtree has become whole. */
  @FunctionalInterface
  public interface Subtrees {
    /**
     * Takes the root of a subtree.
     *
     * @param level it has 2^level leaves
     * @param index among the subtrees of its level, from 0
     */
    void completed(int level, long index, Digest root);
  }

  public AuditTree {
    edge = List.copyOf(edge);
  }

  /** A tree without leaves. */
  public static AuditTree beginningWith(long sequence) {
    return new AuditTree(sequence, 0, List.of(), new Digest(new byte[Digest.LENGTH]));
  }

  /** The hash of the leaf of a record, by the head of the chain after it. */
  public static Digest leaf(ChainHead head, Sha256 sha256) {
    return new Digest(sha256.digest(LEAF, head.digest()));
  }

  /** The hash of an inner node. */
  public static Digest node(Digest left, Digest right, Sha256 sha256) {
    byte[] first = new byte[1 + Digest.LENGTH];
    first[0] = 1;
    System.arraycopy(left.bytes(), 0, first, 1, Digest.LENGTH);
    return new Digest(sha256.digest(first, right.bytes()));
  }

  /** The tree after more records, and after the events of these in their stored form. */
  public AuditTree and(List<ChainHead> heads, List<byte[]> events, Sha256 sha256, Subtrees told) {
    List<Digest> roots = new ArrayList<>(edge);
    long index = size;
    for (ChainHead head : heads) {
      Digest root = leaf(head, sha256);
      for (int level = 0; (index >> level & 1) == 1; level++) {
        root = node(roots.remove(roots.size() - 1), root, sha256);
        told.completed(level + 1, index >> (level + 1), root);
      }
      roots.add(root);
      index++;
    }
    byte[] state = stateDigest.bytes();
    for (byte[] event : events) {
      state = sha256.digest(state, event);
    }
    return new AuditTree(firstSequence, index, roots, new Digest(state));
  }

  /** The root of a tree that has a leaf. */
  public Digest root(Sha256 sha256) {
    Digest root = edge.get(edge.size() - 1);
    for (int i = edge.size() - 2; i >= 0; i--) {
      root = node(edge.get(i), root, sha256);
    }
    return root;
  }
}
