// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Numbers and bytes as signed notes write them. Each value has one spelling, so that no change of a
 * text goes unnoticed. Any other is refused with an {@link IllegalArgumentException}.
 */
public final class NoteText {
  private static final Pattern NUMBER = Pattern.compile("0|[1-9]\\d{0,17}");

  private NoteText() {}

  public static long number(String text) {
    if (!NUMBER.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "a number must have at most 18 digits and no leading zero");
    }
    return Long.parseLong(text);
  }

  public static byte[] bytes(String text) {
    byte[] bytes = Base64.getDecoder().decode(text);
    if (!base64(bytes).equals(text)) {
      throw new IllegalArgumentException("base64 lacks its padding, or has bits left over");
    }
    return bytes;
  }

  public static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** One line for each hash. */
  public static String lines(List<byte[]> hashes) {
    return hashes.stream().map(hash -> base64(hash) + "\n").collect(Collectors.joining());
  }

  /** Reads what {@link #lines} wrote. */
  public static List<byte[]> hashes(String lines) {
    List<byte[]> hashes = lines.lines().limit(Long.SIZE).map(NoteText::bytes).toList();
    if (hashes.size() == Long.SIZE
        || !lines(hashes).equals(lines)
        || hashes.stream().anyMatch(hash -> hash.length != MerkleProofs.HASH_BYTES)) {
      throw new IllegalArgumentException("a proof may have up to 63 lines of 32-byte hashes");
    }
    return hashes;
  }
}
