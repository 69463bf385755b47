// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import static io.quorumkeep.audit.MerkleProofs.includes;
import static io.quorumkeep.audit.MerkleProofs.isExtension;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MerkleProofsTest {
  private static final int LARGEST = 34;
  private static final ReferenceTree NUMBERS =
      new ReferenceTree(IntStream.range(0, LARGEST).mapToObj(i -> new byte[] {(byte) i}).toList());

  /** The tree with which implementations of RFC 6962 are tested. */
  private static final List<byte[]> ENTRIES =
      hex(
          "",
          "00",
          "10",
          "2021",
          "3031",
          "40414243",
          "5051525354555657",
          "606162636465666768696a6b6c6d6e6f");

  /** Of its first 1 to 8 entries. */
  private static final List<byte[]> ROOTS =
      hex(
          "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
          "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
          "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
          "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
          "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
          "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
          "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
          "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328");

  @Test
  void givenKnownRoots_whenProofsAreChecked_thenTheyLeadThere() {
    for (int size = 1; size <= ENTRIES.size(); size++) {
      ReferenceTree tree = new ReferenceTree(ENTRIES).first(size);
      byte[] root = ROOTS.get(size - 1);
      for (int i = 0; i < size; i++) {
        assertThat(includes(size, root, i, ENTRIES.get(i), tree.path(i))).isTrue();
        assertThat(isExtension(i + 1, ROOTS.get(i), size, root, tree.consistency(i + 1))).isTrue();
      }
    }
  }

  @Test
  void givenAnyLeaf_whenItsPathOrPlaceIsChanged_thenItIsRefused() {
    for (int size = 1; size <= LARGEST; size++) {
      byte[] root = NUMBERS.first(size).root();
      for (int index = 0; index < size; index++) {
        byte[] entry = NUMBERS.entries().get(index);
        List<byte[]> path = NUMBERS.first(size).path(index);
        for (int claimed = -1; claimed <= size; claimed++) {
          assertThat(includes(size, root, claimed, entry, path)).isEqualTo(claimed == index);
        }
        assertThat(includes(size, root, index, changed(entry), path)).isFalse();
        for (List<byte[]> wrong : changes(path)) {
          assertThat(includes(size, root, index, entry, wrong)).isFalse();
        }
      }
    }
  }

  @Test
  void givenAnyTwoSizes_whenARootOrTheProofIsChanged_thenItIsRefused() {
    for (int size = 1; size <= LARGEST; size++) {
      byte[] root = NUMBERS.first(size).root();
      for (int old = 1; old <= size; old++) {
        byte[] oldRoot = NUMBERS.first(old).root();
        List<byte[]> proof = NUMBERS.first(size).consistency(old);
        assertThat(isExtension(old, oldRoot, size, root, proof)).isTrue();
        assertThat(isExtension(old, changed(oldRoot), size, root, proof)).isFalse();
        assertThat(isExtension(old, oldRoot, size, changed(root), proof)).isFalse();
        assertThat(isExtension(size, root, old, oldRoot, proof)).isEqualTo(old == size);
        for (List<byte[]> wrong : changes(proof)) {
          assertThat(isExtension(old, oldRoot, size, root, wrong)).isFalse();
        }
      }
    }
  }

  @Test
  void givenEmptyTree_whenExtended_thenTheProofMustBeEmpty() {
    assertThat(isExtension(0, new byte[0], 1, ROOTS.get(0), List.of())).isTrue();
    assertThat(isExtension(0, new byte[0], 1, ROOTS.get(0), ROOTS.subList(0, 1))).isFalse();
  }

  /** With one hash more, one less, or one changed. */
  private static List<List<byte[]>> changes(List<byte[]> hashes) {
    List<List<byte[]>> all = new ArrayList<>();
    all.add(Stream.concat(hashes.stream(), Stream.of(ROOTS.get(0))).toList());
    for (int i = 0; i < hashes.size(); i++) {
      List<byte[]> other = new ArrayList<>(hashes);
      other.set(i, changed(hashes.get(i)));
      all.add(other);
      all.add(hashes.subList(0, i));
    }
    return all;
  }

  private static byte[] changed(byte[] bytes) {
    byte[] other = bytes.clone();
    other[0] ^= 1;
    return other;
  }

  private static List<byte[]> hex(String... texts) {
    return Stream.of(texts).map(HexFormat.of()::parseHex).toList();
  }
}
