// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.GeneratedFile;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.TextFormat;
import io.quorumkeep.kubernetes.v2.ProviderStatusRequest;
import io.quorumkeep.log.v1.Entry;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.OptionsProto;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * All messages and services. Those between nodes and in the store are known by their numbers alone,
 * so their fields may get other names.
 */
public final class SchemaSurface {
  private static final String PUBLIC = Key.getDescriptor().getFile().getPackage();

  private final Set<String> lines = new TreeSet<>();

  private SchemaSurface() {}

  /** All methods of the public API. */
  public static List<MethodDescriptor> publicMethods() {
    return filesBeside(Key.class)
        .flatMap(file -> file.getServices().stream())
        .flatMap(service -> service.getMethods().stream())
        .toList();
  }

  private static Stream<FileDescriptor> filesBeside(Class<?> message) {
    return JavaSurface.classesBeside(message).stream()
        .filter(GeneratedFile.class::isAssignableFrom)
        .map(SchemaSurface::file);
  }

  static Set<String> lines() {
    SchemaSurface surface = new SchemaSurface();
    Stream.of(Key.class, Entry.class, ProviderStatusRequest.class)
        .flatMap(SchemaSurface::filesBeside)
        .forEach(surface::add);
    return surface.lines;
  }

  private static FileDescriptor file(Class<?> type) {
    try {
      return (FileDescriptor) type.getMethod("getDescriptor").invoke(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read the schema of " + type, e);
    }
  }

  private void add(FileDescriptor file) {
    lines.add(file.getFullName() + text(file.getOptions()));
    file.getMessageTypes().forEach(this::add);
    file.getEnumTypes().forEach(this::add);
    file.getServices().forEach(this::add);
    file.getExtensions().forEach(this::add);
  }

  private void add(Descriptor message) {
    lines.add(message.getFullName());
    message.getFields().forEach(this::add);
    message.getNestedTypes().forEach(this::add);
    message.getEnumTypes().forEach(this::add);
  }

  private void add(FieldDescriptor field) {
    String owner =
        field.isExtension()
            ? field.getFullName()
            : field.getContainingType().getFullName()
                + (isPublic(field.getFile()) ? "." + field.getName() : "");
    String json = isPublic(field.getFile()) ? " as " + field.getJsonName() : "";
    lines.add(
        owner
            + " = "
            + field.getNumber()
            + " "
            + cardinality(field)
            + type(field)
            + json
            + text(field.getOptions().toBuilder().clearDeprecated()));
  }

  private static String cardinality(FieldDescriptor field) {
    if (field.isRepeated()) {
      return "repeated ";
    }
    if (field.getRealContainingOneof() != null) {
      return "oneof "
          + (isPublic(field.getFile()) ? field.getRealContainingOneof().getName() + " " : "");
    }
    return field.hasPresence() ? "optional " : "";
  }

  private static String type(FieldDescriptor field) {
    if (field.getJavaType() == JavaType.MESSAGE) {
      return field.getMessageType().getFullName();
    }
    return field.getJavaType() == JavaType.ENUM
        ? field.getEnumType().getFullName()
        : field.getType().name().toLowerCase(Locale.ROOT);
  }

  private void add(EnumDescriptor type) {
    type.getValues()
        .forEach(value ->
            lines.add(
                type.getFullName()
                    + (isPublic(type.getFile()) ? "." + value.getName() : "")
                    + " = "
                    + value.getNumber()
                    + text(value.getOptions().toBuilder().clearDeprecated())));
  }

  private void add(ServiceDescriptor service) {
    service
        .getMethods()
        .forEach(method ->
            lines.add(
                method.getFullName()
                    + "("
                    + (method.isClientStreaming() ? "stream " : "")
                    + method.getInputType().getFullName()
                    + ") returns ("
                    + (method.isServerStreaming() ? "stream " : "")
                    + method.getOutputType().getFullName()
                    + ")"
                    + text(boundOptions(method))));
  }

  /** Neither a caller nor the log depends on what a restore does with a method. */
  private static MessageOrBuilder boundOptions(MethodDescriptor method) {
    return method.getOptions().toBuilder()
        .clearDeprecated()
        .clearExtension(OptionsProto.afterRestore);
  }

  private static boolean isPublic(FileDescriptor file) {
    return file.getPackage().equals(PUBLIC);
  }

  /** Options say what nodes check, record and hide, and at which path JSON finds a method. */
  private static String text(MessageOrBuilder options) {
    String text = TextFormat.printer().emittingSingleLine(true).printToString(options);
    return text.isEmpty() ? "" : " {" + text.strip() + "}";
  }
}
