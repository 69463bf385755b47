// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.http.Routes;
import io.quorumkeep.log.v1.DomainEvent;
import io.quorumkeep.log.v1.Entry;
import io.quorumkeep.node.api.operations.MethodSchema;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.state.store.RowKind;
import io.quorumkeep.v1.FeatureLevelProto;
import io.quorumkeep.v1.OptionsProto;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names what this build can store. All names come from the schemas, and from {@link RowKind}. */
final class StoredSchema {
  /** Requests have hundreds of older fields, which {@code JudgedRequestsTest} pins. */
  private static final int FIRST_LEVEL_WITH_ALL_FIELDS = 16;

  /** The empty request of each operation that has a number in the log, by the method's name. */
  static final Map<String, Message> OPERATIONS =
      Routes.SERVICES.stream()
          .flatMap(service -> service.getMethods().stream())
          .map(method -> (Message) method.parseRequest(InputStream.nullInputStream()))
          .filter(request ->
              new MethodSchema(OperationRegistry.methodOf(request.getDescriptorForType())).number()
                  > 0)
          .collect(
              Collectors.toUnmodifiableMap(
                  request -> OperationRegistry.methodOf(request.getDescriptorForType()).getName(),
                  request -> request));

  private StoredSchema() {}

  /**
   * Returns each field that an entry or an event can have, each operation with its newer fields,
   * and each kind of row. A kind of command or event is a field of a {@code oneof}, so it is among
   * them.
   */
  static Set<String> all() {
    Set<FieldDescriptor> ofLog = new HashSet<>();
    collect(Entry.getDescriptor(), ofLog);
    collect(DomainEvent.getDescriptor(), ofLog);
    Set<String> names = new TreeSet<>();
    ofLog.forEach(field -> names.add(field.getFullName()));
    Set<FieldDescriptor> ofRequests = new HashSet<>();
    for (Message request : OPERATIONS.values()) {
      names.add(request.getDescriptorForType().getFullName());
      collect(request.getDescriptorForType(), ofRequests);
    }
    ofRequests.stream()
        .filter(field -> !field.getOptions().getExtension(OptionsProto.secret))
        .filter(field ->
            field.getOptions().getExtension(FeatureLevelProto.fieldSince)
                >= FIRST_LEVEL_WITH_ALL_FIELDS)
        .forEach(field -> names.add(field.getFullName()));
    Stream.of(RowKind.values()).forEach(kind -> names.add(nameOf(kind)));
    return names;
  }

  /** Returns the name of a message, and the names of all fields that are set in it or below it. */
  static Set<String> namesIn(Message message) {
    Set<String> names = new HashSet<>(Set.of(message.getDescriptorForType().getFullName()));
    message
        .getAllFields()
        .forEach((field, value) -> {
          names.add(field.getFullName());
          List<?> items = value instanceof List<?> list ? list : List.of(value);
          for (Object item : items) {
            if (item instanceof Message part) {
              names.addAll(namesIn(part));
            }
          }
        });
    return names;
  }

  static String nameOf(RowKind kind) {
    return "RowKind." + kind.name();
  }

  private static void collect(Descriptor message, Set<FieldDescriptor> fields) {
    for (FieldDescriptor field : message.getFields()) {
      if (fields.add(field) && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
        collect(field.getMessageType(), fields);
      }
    }
  }
}
