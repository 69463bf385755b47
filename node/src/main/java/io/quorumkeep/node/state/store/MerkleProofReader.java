// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import io.quorumkeep.node.domain.CorruptLogException;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.Sha256;
import io.quorumkeep.node.domain.checkpoint.AuditTree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Makes the proofs of RFC 6962, section 2.1, from the store. Only the roots of subtrees with 1,024
 * leaves or more are stored. Smaller ones are computed from the audit records, so nothing can be
 * proved where those were deleted.
 *
 * <p>It remembers the leaves that it has read: make one for each request.
 */
public final class MerkleProofReader {
  /** Subtrees of this level and above have a row. */
  public static final int LOWEST_STORED_LEVEL = 10;

  private static final int TILE = 1 << LOWEST_STORED_LEVEL;

  private final RowReader rows;
  private final Sha256 sha256;
  private final AuditTree tree;
  private final Map<Long, List<Digest>> tiles = new TreeMap<>();

  /** Reads a tree as it was at some time, up to its size. */
  public MerkleProofReader(RowReader rows, Sha256 sha256, AuditTree tree) {
    this.rows = rows;
    this.sha256 = sha256;
    this.tree = tree;
  }

  /** Whether the tree has this leaf, and the records around it are still there. */
  public boolean reaches(long index) {
    return index >= 0
        && index < tree.size()
        && AuditRows.firstSequence(rows) <= tree.firstSequence() + index - index % TILE;
  }

  /** The root of the tree of the first leaves. */
  public Digest root(long size) {
    return hash(0, size);
  }

  /** The audit path of a leaf in the tree of the first leaves. */
  public List<byte[]> path(long index, long size) {
    return descend(index + 1, size, /* toLeaf= */ true);
  }

  /** The consistency proof between two sizes. */
  public List<byte[]> consistency(long oldSize, long size) {
    return oldSize == 0 ? List.of() : descend(oldSize, size, /* toLeaf= */ false);
  }

  /**
   * Both proofs are the siblings along the way from the root to the leaf before {@code end}. That
   * of consistency stops at the first subtree that ends there.
   */
  private List<byte[]> descend(long end, long size, boolean toLeaf) {
    Deque<byte[]> proof = new ArrayDeque<>();
    long from = 0;
    long to = size;
    while (toLeaf ? to - from > 1 : to != end) {
      long middle = split(from, to);
      if (end <= middle) {
        proof.push(hash(middle, to).bytes());
        to = middle;
      } else {
        proof.push(hash(from, middle).bytes());
        from = middle;
      }
    }
    if (!toLeaf && from > 0) {
      proof.push(hash(from, to).bytes());
    }
    return List.copyOf(proof);
  }

  private static long split(long from, long to) {
    return from + Long.highestOneBit(to - from - 1);
  }

  private Digest hash(long from, long to) {
    long count = to - from;
    if (count == 1) {
      return tiles.computeIfAbsent(from - from % TILE, this::leaves).get((int) (from % TILE));
    }
    if (count >= TILE && Long.bitCount(count) == 1) {
      int level = Long.numberOfTrailingZeros(count);
      byte[] row = rows.get(Table.CLUSTER, RowKeys.subtree(level, from >> level));
      if (row == null) {
        throw new CorruptLogException(
            "the subtree of leaves " + from + " to " + to + " is missing");
      }
      return new Digest(row);
    }
    long middle = split(from, to);
    return AuditTree.node(hash(from, middle), hash(middle, to), sha256);
  }

  private List<Digest> leaves(long from) {
    List<Digest> leaves = new ArrayList<>();
    AuditRows.read(
        rows,
        sha256,
        tree.firstSequence() + from,
        (record, before, after) -> {
          leaves.add(AuditTree.leaf(after, sha256));
          return leaves.size() < TILE;
        });
    return leaves;
  }
}
