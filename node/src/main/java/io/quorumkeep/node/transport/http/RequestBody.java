// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.quorumkeep.node.state.commit.PayloadBudget;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The body of a request while it arrives. Room is taken as bytes come. They are overwritten. */
final class RequestBody {
  private final int maxBytes;
  private final IntFunction<PayloadBudget.@Nullable Reservation> room;
  private PayloadBudget.@Nullable Reservation held;
  private byte[] bytes;
  private int size;

  /**
   * Begins a body.
   *
   * @param maxBytes as many as its caller announced, or else as many as a body may have
   * @param room takes room for so many bytes, or gives null
   */
  RequestBody(int maxBytes, IntFunction<PayloadBudget.@Nullable Reservation> room) {
    this.maxBytes = maxBytes;
    this.room = room;
    this.bytes = new byte[Math.min(maxBytes, HttpConnectionRegistry.SMALL_BODY)];
  }

  /** Whether it would not be too long with this piece. */
  boolean fits(ByteBuf piece) {
    return piece.readableBytes() <= maxBytes - size;
  }

  /** Adds a piece that fits. False if there is no room for it; then the body must be ended. */
  boolean add(ByteBuf piece) {
    int length = piece.readableBytes();
    if (length > bytes.length - size) {
      int capacity = (int) Math.min(maxBytes, 2L * (size + length));
      release();
      held = room.apply(capacity);
      if (held == null) {
        return false;
      }
      resize(capacity);
    }
    piece.readBytes(bytes, size, length);
    size += length;
    return true;
  }

  /** All that was added. */
  byte[] whole() {
    if (size != bytes.length) {
      resize(size);
    }
    return bytes;
  }

  /** Overwrites it, and gives its room back; once. */
  void end() {
    Arrays.fill(bytes, (byte) 0);
    release();
  }

  private void release() {
    if (held != null) {
      held.release();
      held = null;
    }
  }

  private void resize(int length) {
    byte[] before = bytes;
    bytes = Arrays.copyOf(before, length);
    Arrays.fill(before, (byte) 0);
  }
}
