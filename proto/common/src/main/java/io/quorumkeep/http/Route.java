// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.util.Objects;

/**
 * A method of the API, and how it is asked for over HTTP.
 *
 * @param verb such as {@code GET}
 * @param path as the schema writes it
 * @param hasBody whether the request is in the body; otherwise it is in the query
 */
public record Route(
    MethodDescriptor<Message, Message> method, String verb, String path, boolean hasBody) {

  /** The method as the schema has it, with its options. */
  public Descriptors.MethodDescriptor schema() {
    return schemaOf(method);
  }

  static Descriptors.MethodDescriptor schemaOf(MethodDescriptor<?, ?> method) {
    return ((ProtoMethodDescriptorSupplier) Objects.requireNonNull(method.getSchemaDescriptor()))
        .getMethodDescriptor();
  }

  Message.Builder newRequest() {
    return Objects.requireNonNull(
            ((MethodDescriptor.PrototypeMarshaller<Message>) method.getRequestMarshaller())
                .getMessagePrototype())
        .newBuilderForType();
  }
}
