// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.quorumkeep.node.api.operations.MethodSchema;
import io.quorumkeep.node.transport.grpc.ApiMethods;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads files of test cases, whose requests are in the text format of protobuf. */
public final class TextRequests {
  public static final Map<String, MethodDescriptor<?, ?>> METHODS =
      ApiMethods.all().stream()
          .collect(Collectors.toMap(MethodDescriptor::getBareMethodName, method -> method));

  private TextRequests() {}

  /** Returns the lines of each case, by the name in brackets that begins it. */
  static Map<String, List<String>> cases(Path file) throws IOException {
    Map<String, List<String>> cases = new TreeMap<>();
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith("[")) {
        lines = new ArrayList<>();
        cases.put(line.substring(1, line.length() - 1), lines);
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        lines.add(line);
      }
    }
    return cases;
  }

  /** Parses the name of a method, followed by the fields of its request. */
  public static Message parse(String line) {
    String[] parts = (line + " ").split(" ", 2);
    Object prototype =
        ((MethodDescriptor.PrototypeMarshaller<?>) method(parts[0]).getRequestMarshaller())
            .getMessagePrototype();
    Message.Builder request = ((Message) prototype).newBuilderForType();
    try {
      TextFormat.merge(parts[1], request);
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException("cannot parse " + line, e);
    }
    return request.build();
  }

  public static MethodSchema schema(String method) {
    return new MethodSchema(descriptor(method));
  }

  static Descriptors.MethodDescriptor descriptor(String name) {
    return ((ProtoMethodDescriptorSupplier) method(name).getSchemaDescriptor())
        .getMethodDescriptor();
  }

  private static MethodDescriptor<?, ?> method(String name) {
    MethodDescriptor<?, ?> method = METHODS.get(name);
    if (method == null) {
      throw new IllegalArgumentException("the schema has no method " + name);
    }
    return method;
  }
}
