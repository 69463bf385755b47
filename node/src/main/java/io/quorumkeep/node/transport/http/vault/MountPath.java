// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.node.domain.ResourceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Maps mounts to namespaces, one to one: {@code billing/transit} is {@code billing~transit}.
 *
 * <p>No table of mounts says where a mount ends. It ends before the first segment, other than its
 * first, that is an endpoint of Vault's transit engine.
 */
final class MountPath {
  /** All of Vault's, also those that are not served: a path never changes its meaning. */
  private static final Set<String> ENDPOINTS =
      Set.of(
          "backup",
          "byok-export",
          "cache-config",
          "cmac",
          "config",
          "datakey",
          "datakeys",
          "decrypt",
          "derivedkeys",
          "encrypt",
          "export",
          "hash",
          "hmac",
          "keys",
          "random",
          "restore",
          "rewrap",
          "sign",
          "verify",
          "wrapping_key");

  private static final Set<String> RESERVED = Set.of("sys", "auth");
  private static final String SEPARATOR = String.valueOf(ResourceId.PATH_SEPARATOR);

  private MountPath() {}

  /** Whether a path names an endpoint below a mount. */
  static boolean hasEndpoint(List<String> path) {
    return endOfMount(path) < path.size();
  }

  /** The namespace, followed by the endpoint and its arguments. */
  static List<String> resolve(List<String> path) {
    int end = endOfMount(path);
    if (end == path.size()) {
      throw HttpRefusal.unknownPath();
    }
    List<String> resolved = new ArrayList<>(path.subList(end - 1, path.size()));
    resolved.set(0, namespace(path.subList(0, end)));
    return resolved;
  }

  /** The mount that a path is in, or that it is. */
  static String mountOf(List<String> path) {
    return String.join("/", path.subList(0, endOfMount(path)));
  }

  /** The mount that a namespace is. */
  static String of(String namespace) {
    return namespace.replace(SEPARATOR, "/");
  }

  /** The namespace that a mount is. */
  static String namespaceOf(List<String> mount) {
    if (RESERVED.contains(mount.get(0))) {
      throw HttpRefusal.invalid("", "a mount cannot be at sys or auth: choose another path");
    }
    if (hasEndpoint(mount)) {
      throw HttpRefusal.invalid(
          "",
          "only the first segment of a mount may be the name of a transit endpoint, such as"
              + " keys: choose another path");
    }
    return namespace(mount);
  }

  private static String namespace(List<String> mount) {
    if (mount.stream().anyMatch(segment -> segment.contains(SEPARATOR))) {
      throw HttpRefusal.invalid("", "a mount cannot contain \"~\": write \"/\" in its place");
    }
    return String.join(SEPARATOR, mount);
  }

  private static int endOfMount(List<String> path) {
    int end = 1;
    while (end < path.size() && !ENDPOINTS.contains(path.get(end))) {
      end++;
    }
    return end;
  }
}
