// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import io.grpc.netty.shaded.io.netty.buffer.AbstractByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.PooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledDirectByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledUnsafeDirectByteBuf;
import io.grpc.netty.shaded.io.netty.util.internal.CleanableDirectBuffer;
import io.grpc.netty.shaded.io.netty.util.internal.PlatformDependent;
import java.nio.ByteBuffer;

/**
 * Buffers for the connections of clients. Each is overwritten when it is given back, because keys
 * pass through them in plaintext on their way to TLS. Without that, they would stay in the memory
 * of the node until another message needs the same place.
 */
public final class ZeroizingAllocator extends AbstractByteBufAllocator {
  private static final ByteBufAllocator POOL = PooledByteBufAllocator.DEFAULT;
  private static final ByteBuffer NOTHING = ByteBuffer.allocateDirect(0);

  private final boolean fast;

  public ZeroizingAllocator() {
    this(PlatformDependent.hasUnsafe());
  }

  /**
   * Makes buffers of one of two kinds.
   *
   * @param fast a request costs a tenth less, but from Java 25 on Netty allows it only if told to
   */
  ZeroizingAllocator(boolean fast) {
    super(/* preferDirect= */ true);
    this.fast = fast;
  }

  @Override
  protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
    ByteBuf empty = fast ? new Fast(this, maxCapacity) : new Safe(this, maxCapacity);
    return empty.capacity(initialCapacity);
  }

  /** Netty uses the heap only for what is not secret here, such as the names of headers. */
  @Override
  protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
    return POOL.heapBuffer(initialCapacity, maxCapacity);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return true;
  }

  /** Empty at first, as {@link Safe} is: Netty's constructor would take memory for itself. */
  private static final class Fast extends UnpooledUnsafeDirectByteBuf {
    Fast(ByteBufAllocator allocator, int maxCapacity) {
      super(allocator, NOTHING, maxCapacity);
    }

    @Override
    protected CleanableDirectBuffer allocateDirectBuffer(int capacity) {
      return Memory.borrow(capacity);
    }
  }

  private static final class Safe extends UnpooledDirectByteBuf {
    Safe(ByteBufAllocator allocator, int maxCapacity) {
      super(allocator, NOTHING, maxCapacity);
    }

    @Override
    protected CleanableDirectBuffer allocateDirectBuffer(int capacity) {
      return Memory.borrow(capacity);
    }
  }

  /** Memory of the pool, on loan. */
  private record Memory(ByteBuf pooled, int capacity, ByteBuffer buffer)
      implements CleanableDirectBuffer {
    static Memory borrow(int capacity) {
      ByteBuf pooled = POOL.directBuffer(capacity, capacity);
      return new Memory(pooled, capacity, pooled.nioBuffer(0, capacity));
    }

    @Override
    public void clean() {
      pooled.setZero(0, capacity);
      pooled.release();
    }
  }
}
