// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import com.google.protobuf.MessageLite;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor.Marshaller;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;

/** Writes responses, and overwrites the bytes once the transport has taken them. */
final class ResponseMarshaller<T> implements Marshaller<T> {
  @Override
  public InputStream stream(T value) {
    return new Written(((MessageLite) value).toByteArray());
  }

  @Override
  public T parse(InputStream stream) {
    throw new UnsupportedOperationException("a server does not read responses");
  }

  private static final class Written extends ByteArrayInputStream
      implements Drainable, KnownLength {
    Written(byte[] bytes) {
      super(bytes);
    }

    @Override
    public int drainTo(OutputStream target) throws IOException {
      int size = available();
      target.write(buf, pos, size);
      pos = count;
      return size;
    }

    @Override
    public void close() {
      Arrays.fill(buf, (byte) 0);
    }
  }
}
