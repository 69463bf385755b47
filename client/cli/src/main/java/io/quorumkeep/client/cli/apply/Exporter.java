// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import com.google.protobuf.Message;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.manifest.ManifestSchema;
import io.quorumkeep.client.cli.manifest.ManifestWriter;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.v1.CreateGrantRequest;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes what a cluster has as a manifest. */
final class Exporter {
  /** Each cluster creates the keys in this namespace itself. */
  private static final String SYSTEM_NAMESPACE = "quorumkeep-system";

  private Exporter() {}

  static ExitCode run(CommandContext invocation) throws IOException {
    List<String> namespaces =
        invocation.texts("--namespace").stream()
            .map(ResourceNameExpander::namespace)
            .map(ResourceRef::lastSegment)
            .toList();
    if (invocation.has("--schema")) {
      if (!namespaces.isEmpty()) {
        throw new UsageException("--schema or --namespace, not both");
      }
      return invocation.write(ManifestSchema.json());
    }
    LiveState live = new LiveState(invocation.admin());
    if (namespaces.isEmpty()) {
      live.readAccess();
      live.namespaces().stream()
          .filter(name -> !name.equals(SYSTEM_NAMESPACE))
          .forEach(live::readNamespace);
    } else {
      if (!live.readAccessIfAllowed()) {
        invocation.message("warning: grants and roles are left out, because you lack list-grants");
      }
      namespaces.forEach(live::readNamespace);
    }
    SortedMap<ResourceRef, Message> specs = new TreeMap<>(live.specs());
    specs.keySet().removeIf(live::isBuiltIn);
    if (!namespaces.isEmpty()) {
      Set<ResourceRef> wanted = new HashSet<>();
      namespaces.forEach(namespace -> wanted.addAll(belongingTo(namespace, specs)));
      specs.keySet().retainAll(wanted);
    }
    return invocation.write(
        invocation.output().isJson() ? ManifestWriter.json(specs) : ManifestWriter.yaml(specs));
  }

  private static Set<ResourceRef> belongingTo(String namespace, Map<ResourceRef, Message> specs) {
    Set<ResourceRef> found = new HashSet<>();
    specs.forEach((ref, spec) -> {
      if (ref.namespace().equals(namespace)
          || (spec instanceof CreateGrantRequest grant
              && grant.getResource().startsWith("namespaces/" + namespace + "/"))) {
        found.add(ref);
        ref.dependency(spec).ifPresent(found::add);
      }
    });
    if (found.isEmpty()) {
      throw new UsageException(
          "nothing to export in " + namespace + "; see 'quorumkeep namespace list'");
    }
    return found;
  }
}
