// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.console;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import com.google.rpc.Code;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Operation;
import io.quorumkeep.v1.OptionsProto;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RotateKeyRequest;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Keeps key material and plaintext out of the browser, whatever the principal may do. The schema
 * says where they are, so a new method is covered by itself.
 */
final class KeyMaterialFilter {
  /** What these give out is encrypted, but it is material all the same. */
  private static final Set<Permission> COPIES =
      Set.of(
          Permission.PERMISSION_CREATE_BACKUP,
          Permission.PERMISSION_READ_LOG,
          Permission.PERMISSION_EXPORT_ARCHIVE);

  /** These need no material from the caller, so the request itself is checked. */
  private static final Set<Descriptor> MAY_IMPORT =
      Set.of(CreateKeyRequest.getDescriptor(), RotateKeyRequest.getDescriptor());

  private KeyMaterialFilter() {}

  /** Refuses a method that uses a key, or that gives out or takes a secret. */
  static void check(MethodDescriptor method) {
    Operation operation = method.getOptions().getExtension(OptionsProto.operation);
    boolean usesKey =
        operation.getNumber() == 0
            && operation.getPermissions(0) != Permission.PERMISSION_GET_PUBLIC_KEY;

    boolean takesSecret =
        !MAY_IMPORT.contains(method.getInputType())
            && hasSecret(method.getInputType(), new HashSet<>());
    if (usesKey
        || takesSecret
        || hasSecret(method.getOutputType(), new HashSet<>())
        || operation.getPermissionsList().stream().anyMatch(COPIES::contains)) {
      throw refusal(method.getName());
    }
  }

  /** Refuses a request that brings a secret. */
  static void check(Message request) {
    for (FieldDescriptor field : request.getAllFields().keySet()) {
      if (isSecret(field, new HashSet<>())) {
        throw refusal(field.getJsonName());
      }
    }
  }

  private static boolean hasSecret(Descriptor type, Set<Descriptor> seen) {
    return seen.add(type) && type.getFields().stream().anyMatch(field -> isSecret(field, seen));
  }

  private static boolean isSecret(FieldDescriptor field, Set<Descriptor> seen) {
    return field.getOptions().getExtension(OptionsProto.secret)
        || (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
            && hasSecret(field.getMessageType(), seen));
  }

  private static HttpRefusal refusal(String what) {
    String message =
        "the console does not handle key material or plaintext; use the command line for " + what;
    return new HttpRefusal(
        HttpRefusal.status(Code.PERMISSION_DENIED, "NOT_IN_CONSOLE", message, Map.of()));
  }
}
