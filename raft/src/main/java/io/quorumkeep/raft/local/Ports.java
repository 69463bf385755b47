// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Ports of loopback for servers that start later, or start again.
 *
 * <p>They lie below those that the kernel gives to whoever asks for any port. A UDP socket with the
 * same number tells other processes that use this class that the port is taken.
 */
public final class Ports {
  private static final int FIRST = 20_000;
  private static final int END = 30_000;
  private static final int ATTEMPTS = 100;

  /** They stay open until this process ends. */
  private static final Queue<DatagramSocket> CLAIMS = new ConcurrentLinkedQueue<>();

  private Ports() {}

  /** Returns so many different ports that nothing listens on. */
  public static List<Integer> free(int count) {
    return Stream.generate(() -> consecutive(1)).limit(count).toList();
  }

  /** Whether nothing listens on the port now. */
  public static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the first of so many consecutive ports that nothing listens on. */
  public static int consecutive(int count) {
    IOException failures = new IOException(ATTEMPTS + " ports were tried");
    for (int i = 0; i < ATTEMPTS; i++) {
      int first = ThreadLocalRandom.current().nextInt(FIRST, END);
      try {
        for (int port = first; port < first + count; port++) {
          CLAIMS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
        }
        if (IntStream.range(first, first + count).allMatch(Ports::isFree)) {
          return first;
        }
      } catch (IOException taken) {
        failures.addSuppressed(taken);
      }
    }
    throw new UncheckedIOException("no free port on loopback", failures);
  }
}
