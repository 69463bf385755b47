// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.util.internal.PlatformDependent;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ZeroizingAllocatorTest {
  private static final byte[] SECRET = {1, 2, 3, 4};

  /** Also the slower kind, which nodes have from Java 25 on, wherever this test runs. */
  static Stream<Boolean> kinds() {
    return Stream.of(false, PlatformDependent.hasUnsafe()).distinct();
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void givenBuffer_whenItGrows_thenItKeepsWhatIsInIt(boolean fast) {
    ByteBuf buffer = new ZeroizingAllocator(fast).buffer(SECRET.length);

    buffer.writeBytes(SECRET).writeBytes(new byte[1_000]);

    byte[] begin = new byte[SECRET.length];
    buffer.readBytes(begin).release();
    assertThat(begin).isEqualTo(SECRET);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void givenSecretInBuffer_whenReleased_thenTheMemoryIsWiped(boolean fast) {
    ByteBuf buffer = new ZeroizingAllocator(fast).buffer(SECRET.length).writeBytes(SECRET);
    ByteBuffer memory = buffer.nioBuffer();

    buffer.release();

    assertThat(memory).isEqualTo(ByteBuffer.allocate(SECRET.length));
  }
}
