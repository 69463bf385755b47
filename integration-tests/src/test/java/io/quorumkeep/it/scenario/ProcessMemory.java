// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Looks for secrets in the memory of a process, as a debugger does. Linux lets a parent read the
 * memory of its children, and a process its own.
 */
final class ProcessMemory {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
  private static final int CHUNK = 4 << 20;

  private static final int PAGE = 4 << 10;
  private static final byte[] ZEROS = new byte[CHUNK];

  private final Path process;

  ProcessMemory(long pid) {
    this.process = Path.of("/proc", Long.toString(pid));
  }

  /**
   * A copy of a secret.
   *
   * @param secret its place in the list that was looked for
   * @param region the mapping that holds it: its addresses, and its name if it has one
   */
  record Copy(int secret, long address, String region) {}

  /** Every copy of some secrets, each of at least 8 bytes, in memory that can be written. */
  List<Copy> find(List<byte[]> secrets) {
    return find(new Search(secrets, 0));
  }

  /** The same for secrets whose bits are all flipped, so that naming them leaves no copy. */
  List<Copy> findFlipped(List<byte[]> flipped) {
    return find(new Search(flipped, -1));
  }

  private List<Copy> find(Search search) {
    try (FileChannel memory = FileChannel.open(process.resolve("mem"))) {
      for (String line : Files.readAllLines(process.resolve("maps"), ISO_8859_1)) {
        String[] parts = line.split("\\s+", 6);
        if (parts[1].startsWith("rw")) {
          String[] range = parts[0].split("-", 2);
          search.region(
              memory,
              Long.parseUnsignedLong(range[0], 16),
              Long.parseUnsignedLong(range[1], 16),
              parts.length > 5 ? parts[0] + " " + parts[5] : parts[0]);
        }
      }
      return search.found;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the memory of " + process, e);
    }
  }

  private static final class Search {
    private final List<Copy> found = new ArrayList<>();
    private final List<byte[]> secrets;
    private final Map<Long, Integer> byBeginning = new HashMap<>();

    /** Which pairs of bytes begin a secret. A plain array, because it is read for every byte. */
    private final boolean[] firstPairs = new boolean[1 << Character.SIZE];

    private final byte[] chunk = new byte[CHUNK];
    private final int longest;
    private final int mask;

    Search(List<byte[]> secrets, int mask) {
      this.secrets = secrets;
      this.mask = mask;
      this.longest = secrets.stream().mapToInt(secret -> secret.length).max().orElseThrow();
      for (int i = 0; i < secrets.size(); i++) {
        byte[] secret = secrets.get(i);
        byBeginning.put((long) LONG.get(secret, 0), i);
        firstPairs[(char) ((secret[0] << Byte.SIZE) | (secret[1] & 0xff))] = true;
      }
    }

    /** Chunks overlap, so that no secret is cut in two. */
    void region(FileChannel memory, long begin, long end, String name) {
      long at = begin;
      while (at < end) {
        int length = (int) Math.min(CHUNK, end - at);
        int read;
        try {
          read = memory.read(ByteBuffer.wrap(chunk, 0, length), at);
        } catch (IOException unmapped) {
          // The process runs on, and may have given this page back since it was listed.
          at += PAGE - at % PAGE;
          continue;
        }
        if (read <= 0) {
          return;
        }
        // Most of the memory was never used.
        if (!Arrays.equals(chunk, 0, read, ZEROS, 0, read)) {
          search(read, at, name);
        }
        at += read == length && at + length < end ? length - longest + 1 : read;
      }
    }

    private void search(int length, long address, String name) {
      for (int i = 0; i + Long.BYTES <= length; i++) {
        if (firstPairs[(char) (((chunk[i] << Byte.SIZE) | (chunk[i + 1] & 0xff)) ^ mask)]) {
          Integer secret = byBeginning.get((long) LONG.get(chunk, i) ^ mask);
          if (secret != null && isAt(i, length, secrets.get(secret))) {
            found.add(new Copy(secret, address + i, name));
          }
        }
      }
    }

    private boolean isAt(int from, int length, byte[] secret) {
      return from + secret.length <= length
          && IntStream.range(0, secret.length).allMatch(i -> (chunk[from + i] ^ mask) == secret[i]);
    }
  }
}
