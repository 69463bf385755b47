// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.rpc.Status;
import io.quorumkeep.v1.OptionsProto;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes all routes in OpenAPI 3.1, with the comments of the schema. */
public final class OpenApi {
  private final SchemaComments comments = new SchemaComments();

  /** The messages and enums that the routes use, by their full names. */
  private final Map<String, GenericDescriptor> types = new TreeMap<>();

  private final Map<String, List<OpenApiPath>> paths = new TreeMap<>();
  private final Map<String, GenericDescriptor> services = new TreeMap<>();

  private OpenApi(Routes routes) {
    collect(Status.getDescriptor());
    for (Route route : routes.all()) {
      MethodDescriptor method = route.schema();
      services.put(method.getService().getName(), method.getService());
      collect(method.getOutputType());
      if (route.hasBody()) {
        collect(method.getInputType());
      } else {
        method.getInputType().getFields().forEach(this::collect);
      }
      for (OpenApiPath path : OpenApiPath.allOf(route)) {
        paths.computeIfAbsent(path.text(), text -> new ArrayList<>()).add(path);
      }
    }
  }

  /** The text of {@code openapi.json}. */
  public static byte[] describe(Routes routes) {
    byte[] compact = JsonOutput.object(new OpenApi(routes)::document);
    Separators spaces =
        Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER);
    JsonFactory factory = new JsonFactory();
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try (JsonParser parser = factory.createParser(compact);
        JsonGenerator generator = factory.createGenerator(text)) {
      generator.setPrettyPrinter(
          new DefaultPrettyPrinter(spaces).withObjectIndenter(new DefaultIndenter(" ", "\n")));
      parser.nextToken();
      generator.copyCurrentStructure(parser);
      generator.writeRaw('\n');
    } catch (IOException e) {
      throw new UncheckedIOException("cannot indent the description of the API", e);
    }
    return text.toByteArray();
  }

  private void collect(Descriptor type) {
    if (TextForm.of(type) == null && types.putIfAbsent(type.getFullName(), type) == null) {
      type.getFields().forEach(this::collect);
    }
  }

  private void collect(FieldDescriptor field) {
    if (field.isMapField()) {
      collect(field.getMessageType().findFieldByName("value"));
    } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
      collect(field.getMessageType());
    } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
      types.put(field.getEnumType().getFullName(), field.getEnumType());
    }
  }

  private void document(JsonOutput out) {
    out.text("openapi", "3.1.0")
        .object("info", info -> info.text("title", "Quorumkeep").text("version", "v1"))
        .list(
            "servers", List.of("https://localhost:7446"), (server, url) -> server.text("url", url))
        .list(
            "security", List.of("certificate", "token"), (way, name) -> way.texts(name, List.of()))
        .list(
            "tags",
            services.values(),
            (tag, service) -> describe(tag.text("name", service.getName()), comments.of(service)))
        .object("paths", all -> paths.forEach((text, verbs) -> path(all, text, verbs)))
        .object("components", this::components);
  }

  private void components(JsonOutput out) {
    out.object(
        "securitySchemes",
        ways ->
            ways.object("certificate", way -> way.text("type", "mutualTLS"))
                .object("token", way -> way.text("type", "http").text("scheme", "bearer")));
    out.object(
        "responses",
        all ->
            all.object(
                "Error",
                error ->
                    content(
                        describe(error, "An error. Branch on the reason in its details."),
                        Status.getDescriptor())));
    out.object(
        "schemas",
        all -> types.values().forEach(type -> all.object(name(type), one -> type(one, type))));
  }

  private void path(JsonOutput out, String text, List<OpenApiPath> verbs) {
    out.object(
        text,
        item ->
            verbs.forEach(path ->
                item.object(
                    path.route().verb().toLowerCase(Locale.ROOT),
                    operation -> operation(operation, path))));
  }

  private void operation(JsonOutput out, OpenApiPath path) {
    MethodDescriptor method = path.route().schema();
    out.text("operationId", path.operationId())
        .texts("tags", List.of(method.getService().getName()));
    describe(out, comments.of(method), permission(method));
    Map<String, FieldDescriptor> query = new LinkedHashMap<>();
    if (!path.route().hasBody()) {
      flatten("", method.getInputType(), query);
      query.keySet().remove(path.field());
    }
    List<String> names = Stream.concat(path.variables().stream(), query.keySet().stream()).toList();
    out.list(
        "parameters",
        names,
        (parameter, name) -> {
          FieldDescriptor field = query.get(name);
          parameter.text("name", name).text("in", field == null ? "path" : "query");
          if (field == null) {
            parameter.flag("required", true).object("schema", one -> one.text("type", "string"));
          } else {
            describe(parameter, comments.of(field)).object("schema", one -> field(one, field, ""));
          }
        });
    if (path.route().hasBody()) {
      out.object("requestBody", body -> content(body, method.getInputType()));
    }
    out.object(
        "responses",
        all ->
            all.object("200", ok -> content(describe(ok, "The answer."), method.getOutputType()))
                .object("default", error -> error.text("$ref", "#/components/responses/Error")));
  }

  private static String permission(MethodDescriptor method) {
    return method.getOptions().getExtension(OptionsProto.operation).getPermissionsList().stream()
        .findFirst()
        .map(permission -> "Permission: " + permission.name())
        .orElse("");
  }

  /** A query names a nested field as in {@code at.sequence}. */
  private static void flatten(String prefix, Descriptor type, Map<String, FieldDescriptor> query) {
    for (FieldDescriptor field : type.getFields()) {
      if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE
          || TextForm.of(field.getMessageType()) != null) {
        query.put(prefix + field.getJsonName(), field);
      } else if (!field.isRepeated()) {
        flatten(prefix + field.getJsonName() + ".", field.getMessageType(), query);
      }
    }
  }

  private static void content(JsonOutput out, Descriptor type) {
    out.object(
        "content",
        all -> all.object("application/json", json -> json.object("schema", s -> refer(s, type))));
  }

  private void type(JsonOutput out, GenericDescriptor type) {
    if (type instanceof EnumDescriptor constants) {
      String meanings =
          constants.getValues().stream()
              .filter(constant -> !comments.of(constant).isEmpty())
              .map(constant -> "- " + constant.getName() + ": " + comments.of(constant))
              .collect(Collectors.joining("\n"));
      describe(out.text("type", "string"), comments.of(type), meanings)
          .texts("enum", constants.getValues().stream().map(EnumValueDescriptor::getName).toList());
    } else if (type.equals(Any.getDescriptor())) {
      describe(out.text("type", "object"), "The fields of the message that @type names.")
          .flag("additionalProperties", true);
    } else {
      describe(out.text("type", "object"), comments.of(type));
      out.object(
          "properties",
          all -> {
            for (FieldDescriptor field : ((Descriptor) type).getFields()) {
              all.object(field.getJsonName(), one -> field(one, field, comments.of(field)));
            }
          });
    }
  }

  private static void field(JsonOutput out, FieldDescriptor field, String comment) {
    boolean message = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    TextForm form = message ? TextForm.of(field.getMessageType()) : null;
    String choice =
        field.getRealContainingOneof() == null
            ? ""
            : "Only one field of the choice \""
                + field.getContainingOneof().getName()
                + "\" is set.";
    describe(out, comment, form == null ? "" : form.description(), choice);
    if (field.isMapField()) {
      FieldDescriptor value = field.getMessageType().findFieldByName("value");
      out.text("type", "object").object("additionalProperties", each -> value(each, value));
    } else if (field.isRepeated()) {
      out.text("type", "array").object("items", each -> value(each, field));
    } else {
      value(out, field);
    }
  }

  private static void value(JsonOutput out, FieldDescriptor field) {
    switch (field.getJavaType()) {
      case STRING -> out.text("type", "string");
      case BOOLEAN -> out.text("type", "boolean");
      case INT -> out.text("type", "integer").text("format", "int32");
      case LONG -> out.text("type", "string").text("format", "int64");
      case BYTE_STRING -> out.text("type", "string").text("format", "byte");
      case ENUM -> refer(out, field.getEnumType());
      case MESSAGE -> {
        TextForm form = TextForm.of(field.getMessageType());
        if (form == null) {
          refer(out, field.getMessageType());
        } else if (form == TextForm.TIMESTAMP) {
          out.text("type", "string").text("format", "date-time");
        } else {
          out.text("type", "string");
        }
      }
      case FLOAT, DOUBLE -> throw JsonMessages.unsupported(field);
    }
  }

  private static void refer(JsonOutput out, GenericDescriptor type) {
    out.text("$ref", "#/components/schemas/" + name(type));
  }

  private static String name(GenericDescriptor type) {
    return type.getFullName().replace("quorumkeep.v1.", "");
  }

  private static JsonOutput describe(JsonOutput out, String... paragraphs) {
    String text =
        Stream.of(paragraphs).filter(each -> !each.isEmpty()).collect(Collectors.joining("\n\n"));
    return text.isEmpty() ? out : out.text("description", text);
  }
}
