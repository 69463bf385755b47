// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The last nodes that are known to have been members, by the checksums of their names. */
public final class MemberNames {
  private static final int MAX_NAMES = 512;

  /** The oldest first. */
  private final Set<Integer> checksums = new LinkedHashSet<>();

  public synchronized boolean contains(String name) {
    return checksums.contains(checksum(name));
  }

  public synchronized void add(Collection<String> names) {
    names.forEach(name -> add(checksum(name)));
  }

  /** Adds the names of {@link #encodeWithout}, and returns whether there were any. */
  public synchronized boolean merge(ByteBuffer in) {
    int count = Math.min(in.getInt(), MAX_NAMES);
    for (int i = 0; i < count; i++) {
      add(in.getInt());
    }
    return count > 0;
  }

  public synchronized byte[] encodeWithout(Collection<String> names) {
    List<Integer> left = names.stream().map(MemberNames::checksum).toList();
    List<Integer> kept = checksums.stream().filter(each -> !left.contains(each)).toList();
    ByteBuffer out = ByteBuffer.allocate((1 + kept.size()) * Integer.BYTES).putInt(kept.size());
    kept.forEach(out::putInt);
    return out.array();
  }

  private void add(int checksum) {
    if (checksums.add(checksum) && checksums.size() > MAX_NAMES) {
      checksums.remove(checksums.iterator().next());
    }
  }

  private static int checksum(String name) {
    return Checksums.crc32c(name.getBytes(US_ASCII));
  }
}
