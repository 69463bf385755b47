// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.console;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.quorumkeep.http.Route;
import io.quorumkeep.http.Routes;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.OptionsProto;
import io.quorumkeep.v1.Permission;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The choices that forms offer. They come from the schema, so the pages keep no copy. */
record SchemaCatalog(List<String> algorithms, List<PermissionEntry> permissions) {
  /**
   * A permission that can be granted.
   *
   * @param service the service of the oldest method that needs the fewest other permissions
   * @param methods the methods that need it
   */
  record PermissionEntry(Permission name, String service, List<String> methods) {}

  static SchemaCatalog of(Routes routes) {
    Map<Permission, List<MethodDescriptor>> methods = new EnumMap<>(Permission.class);
    routes.all().stream()
        .map(Route::schema)
        .sorted(
            Comparator.comparingInt((MethodDescriptor method) -> permissionsOf(method).size())
                .thenComparingInt(
                    method -> method.getOptions().getExtension(OptionsProto.operation).getNumber()))
        .forEachOrdered(method -> {
          for (Permission permission : permissionsOf(method)) {
            methods.computeIfAbsent(permission, unused -> new ArrayList<>()).add(method);
          }
        });
    // These two only name operations in the audit trail. Nobody needs them.
    methods.remove(Permission.PERMISSION_UNSEAL);
    methods.remove(Permission.PERMISSION_LOG_IN);
    return new SchemaCatalog(
        KeyAlgorithm.getDescriptor().getValues().stream()
            .filter(value -> value.getNumber() != 0)
            .map(value -> value.getName().replace("KEY_ALGORITHM_", ""))
            .toList(),
        methods.entrySet().stream().map(each -> entry(each.getKey(), each.getValue())).toList());
  }

  private static PermissionEntry entry(Permission permission, List<MethodDescriptor> methods) {
    return new PermissionEntry(
        permission,
        methods.get(0).getService().getName(),
        methods.stream().map(MethodDescriptor::getName).toList());
  }

  private static List<Permission> permissionsOf(MethodDescriptor method) {
    return method.getOptions().getExtension(OptionsProto.operation).getPermissionsList();
  }
}
