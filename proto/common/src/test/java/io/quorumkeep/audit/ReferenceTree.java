// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import static io.quorumkeep.common.Hashing.sha256;

import java.util.ArrayList;
import java.util.List;

/** A Merkle tree by the recursive definitions of RFC 6962, section 2.1. */
public record ReferenceTree(List<byte[]> entries) {
  public ReferenceTree first(int size) {
    return new ReferenceTree(entries.subList(0, size));
  }

  public byte[] root() {
    return entries.size() == 1
        ? sha256(new byte[] {0}, entries.get(0))
        : sha256(new byte[] {1}, left().root(), right().root());
  }

  public List<byte[]> path(int index) {
    if (entries.size() == 1) {
      return List.of();
    }
    return index < split()
        ? and(left().path(index), right())
        : and(right().path(index - split()), left());
  }

  public List<byte[]> consistency(int oldSize) {
    return oldSize == 0 ? List.of() : subproof(oldSize, true);
  }

  private List<byte[]> subproof(int oldSize, boolean isKnown) {
    if (oldSize == entries.size()) {
      return isKnown ? List.of() : List.of(root());
    }
    return oldSize <= split()
        ? and(left().subproof(oldSize, isKnown), right())
        : and(right().subproof(oldSize - split(), false), left());
  }

  private int split() {
    return Integer.highestOneBit(entries.size() - 1);
  }

  private ReferenceTree left() {
    return first(split());
  }

  private ReferenceTree right() {
    return new ReferenceTree(entries.subList(split(), entries.size()));
  }

  private static List<byte[]> and(List<byte[]> hashes, ReferenceTree sibling) {
    List<byte[]> all = new ArrayList<>(hashes);
    all.add(sibling.root());
    return all;
  }
}
