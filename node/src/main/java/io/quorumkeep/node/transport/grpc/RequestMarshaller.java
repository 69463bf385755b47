// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/**
 * Reads requests up to a size and never throws for what a client sent.
 *
 * <p>The bytes of a request stay in one array, which the message shares. So when the secret fields
 * of the message are overwritten, no copy is left.
 */
final class RequestMarshaller<T> implements Marshaller<InboundMessage<T>> {
  private final Parser<T> parser;
  private final int maxBytes;

  @SuppressWarnings("unchecked") // the prototype of a message is such a message
  RequestMarshaller(Marshaller<T> marshaller, int maxBytes) {
    T prototype = ((PrototypeMarshaller<T>) marshaller).getMessagePrototype();
    this.parser = (Parser<T>) ((MessageLite) Objects.requireNonNull(prototype)).getParserForType();
    this.maxBytes = maxBytes;
  }

  @Override
  public InboundMessage<T> parse(InputStream stream) {
    try {
      int size = stream.available();
      if (size > maxBytes) {
        return InboundMessage.refused(tooLarge(size));
      }
      byte[] bytes = new byte[size];
      stream.readNBytes(bytes, 0, size);
      CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
      input.enableAliasing(true);
      return InboundMessage.of(parser.parseFrom(input, ExtensionRegistryLite.getEmptyRegistry()));
    } catch (InvalidProtocolBufferException e) {
      return InboundMessage.refused(RequestRejectedException.of(ErrorCatalog.MALFORMED_MESSAGE));
    } catch (IOException e) {
      throw new UncheckedIOException("a message in memory cannot be read", e);
    }
  }

  private RequestRejectedException tooLarge(int size) {
    return RequestRejectedException.of(
            ErrorCatalog.MESSAGE_TOO_LARGE,
            "the request has "
                + size
                + " bytes, but this node accepts at most "
                + maxBytes
                + " in one request")
        .with("limit", Integer.toString(maxBytes));
  }

  @Override
  public InputStream stream(InboundMessage<T> value) {
    throw new UnsupportedOperationException("a server does not send requests");
  }
}
