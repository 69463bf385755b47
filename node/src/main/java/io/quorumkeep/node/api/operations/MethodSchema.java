// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.audit.RestoreHandling;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.v1.FeatureLevelProto;
import io.quorumkeep.v1.OptionsProto;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The schema options of one method: its number, its permissions and its resource. */
public final class MethodSchema {
  private static final String REQUEST_ID = "request_id";

  private final int number;
  private final int since;
  private final FeatureGate gate;
  private final AuditedFields audited;
  private final @Nullable String method;
  private final List<Permission> permissions;
  private final List<Part> resource;
  private final RestoreHandling afterRestore;
  private final @Nullable FieldDescriptor requestId;
  private final List<FieldDescriptor> secrets;

  /** A piece of the name of the resource: a text, or a field of the request. */
  private record Part(String text, List<FieldDescriptor> path) {}

  public MethodSchema(MethodDescriptor method) {
    var operation = method.getOptions().getExtension(OptionsProto.operation);
    Descriptor request = method.getInputType();
    this.number = operation.getNumber();
    this.since =
        Math.max(
            Feature.FIRST_LEVEL, method.getOptions().getExtension(FeatureLevelProto.methodSince));
    this.gate = new FeatureGate(since, request);
    this.audited = new AuditedFields(request);
    this.permissions =
        Stream.concat(
                operation.getPermissionsList().stream(),
                request.getFields().stream()
                    .map(field -> field.getOptions().getExtension(OptionsProto.alsoNeeds))
                    .filter(each -> each.getNumber() != 0))
            .map(each -> permission(method, each))
            .toList();
    if (permissions.isEmpty()) {
      throw new IllegalArgumentException("no permission is named for " + method.getFullName());
    }
    this.resource = parts(request, operation.getResource());
    this.afterRestore = afterRestore(method);
    this.method = nameBeside(permissions.get(0), method.getName());
    this.requestId = request.findFieldByName(REQUEST_ID);
    this.secrets =
        request.getFields().stream()
            .filter(field -> field.getOptions().getExtension(OptionsProto.secret))
            .toList();
  }

  /** Null if the permission says the same: {@code DESTROY_KEY} is enough for {@code DestroyKey}. */
  private static @Nullable String nameBeside(Permission permission, String method) {
    return permission.name().replace("_", "").equalsIgnoreCase(method) ? null : method;
  }

  private static RestoreHandling afterRestore(MethodDescriptor method) {
    return switch (method.getOptions().getExtension(OptionsProto.afterRestore)) {
      case AFTER_RESTORE_NOTHING -> RestoreHandling.NOTHING;
      case AFTER_RESTORE_COUNT -> RestoreHandling.COUNT;
      case AFTER_RESTORE_RESERVE -> RestoreHandling.RESERVE;
      case AFTER_RESTORE_REPORT -> RestoreHandling.REPORT;
      case AFTER_RESTORE_REPLAY -> RestoreHandling.REPLAY;
      case AFTER_RESTORE_HOLD -> RestoreHandling.HOLD;
      case AFTER_RESTORE_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException(
              method.getFullName() + " must declare the option after_restore");
    };
  }

  public RestoreHandling afterRestore() {
    return afterRestore;
  }

  /** The detail {@code method} of its audit records or, if they have none, their operation. */
  String recordedName() {
    return method == null ? permissions.get(0).name() : method;
  }

  private static Permission permission(MethodDescriptor method, io.quorumkeep.v1.Permission named) {
    Permission permission = Permission.ofNumber(named.getNumber());
    if (permission == null) {
      throw new IllegalArgumentException(named + " of " + method.getFullName() + " is not known");
    }
    return permission;
  }

  private static List<Part> parts(Descriptor request, String template) {
    List<Part> parts = new ArrayList<>();
    int at = 0;
    while (at < template.length()) {
      int open = template.indexOf('{', at);
      int close = template.indexOf('}', at);
      if (open < 0) {
        parts.add(new Part(template.substring(at), List.of()));
        break;
      }
      parts.add(new Part(template.substring(at, open), path(request, template, open, close)));
      at = close + 1;
    }
    return parts;
  }

  private static List<FieldDescriptor> path(
      Descriptor request, String template, int open, int close) {
    List<FieldDescriptor> path = new ArrayList<>();
    Descriptor in = request;
    for (String name : template.substring(open + 1, close).split("\\.", -1)) {
      FieldDescriptor field = in.findFieldByName(name);
      if (field == null) {
        throw new IllegalArgumentException(in.getFullName() + " has no field " + name);
      }
      path.add(field);
      in = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE ? field.getMessageType() : in;
    }
    return path;
  }

  public int number() {
    return number;
  }

  /** The feature level with which the method came. */
  public int since() {
    return since;
  }

  /** Refuses what the feature level of the cluster does not know. */
  public FeatureGate gate() {
    return gate;
  }

  /** The first names the operation in audit records. */
  public List<Permission> permissions() {
    return permissions;
  }

  /** Whether the result of a request is remembered, so that a repetition acts only once. */
  public boolean isRemembered() {
    return requestId != null;
  }

  /** What a request is about, and what the audit record shows of it. */
  public ParsedRequest.Subject subject(Message request, List<Detail> settled) {
    StringBuilder name = new StringBuilder();
    for (Part part : resource) {
      name.append(part.text());
      Object value = request;
      for (FieldDescriptor field : part.path()) {
        value = ((Message) value).getField(field);
      }
      name.append(part.path().isEmpty() ? "" : value);
    }
    List<Detail> details = new ArrayList<>();
    if (method != null) {
      details.add(new Detail("method", method));
    }
    details.addAll(audited.of(request));
    details.addAll(settled);
    return subject(name.isEmpty() ? "*" : name.toString(), details);
  }

  private ParsedRequest.Subject subject(String name, List<Detail> details) {
    if (name.contains("/versions/")) {
      try {
        KeyVersionName version = KeyVersionName.parse(name);
        return new ParsedRequest.Subject(
            permissions.get(0), version.key().toString(), version.version(), details);
      } catch (IllegalArgumentException e) {
        // Then it is the name of a key in a namespace that is called "versions", or no name at all.
        return new ParsedRequest.Subject(permissions.get(0), name, 0, details);
      }
    }
    return new ParsedRequest.Subject(permissions.get(0), name, 0, details);
  }

  /**
   * The request as the log carries it: without its id, which the command has, its secrets, and
   * repetitions.
   */
  public <Q extends Message> Q logged(Q request) {
    if (requestId == null && secrets.isEmpty()) {
      return request;
    }
    Message.Builder builder = request.toBuilder();
    if (requestId != null) {
      builder.clearField(requestId);
    }
    secrets.forEach(builder::clearField);
    audited.removeRepetitions(builder);
    @SuppressWarnings("unchecked") // a builder makes what it came from
    Q logged = (Q) builder.build();
    return logged;
  }

  /** Overwrites the secrets of a message that nobody reads again. */
  public void wipe(Message request) {
    secrets.forEach(field -> SecretFields.wipe(request.getField(field)));
  }
}
