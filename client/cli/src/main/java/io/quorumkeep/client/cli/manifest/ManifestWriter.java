// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.manifest;

import com.google.gson.GsonBuilder;
import com.google.protobuf.Message;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Writes specs as a manifest that {@link ManifestReader} reads back unchanged. */
public final class ManifestWriter {
  private ManifestWriter() {}

  public static String yaml(SortedMap<ResourceRef, Message> specs) {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    options.setIndicatorIndent(2);
    options.setIndentWithIndicator(true);
    options.setSplitLines(false);
    return new Yaml(options).dump(document(specs));
  }

  public static String json(SortedMap<ResourceRef, Message> specs) {
    return new GsonBuilder().disableHtmlEscaping().create().toJson(document(specs)) + "\n";
  }

  private static Map<String, Object> document(SortedMap<ResourceRef, Message> specs) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("apiVersion", Manifest.API_VERSION);
    specs.forEach((ref, spec) -> {
      Map<String, Object> parent =
          ref.namespace().isEmpty()
              ? document
              : section(section(document, "namespaces"), ref.namespace());
      Map<String, Object> values = ref.kind().values(spec);
      switch (ref.kind()) {
        case POLICY -> parent.put("policy", values);
        case KEY -> section(parent, "keys").put(ref.id(), values);
        case ALIAS ->
            section(parent, "aliases").put(ref.id(), ResourceKind.ALIAS_TARGET.describe(spec));
        case ROLE -> section(parent, "roles").put(ref.id(), values);
        case GRANT -> section(parent, "grants").put(ref.id(), values);
      }
    });
    return document;
  }

  @SuppressWarnings("unchecked") // Only this method adds sections.
  private static Map<String, Object> section(Map<String, Object> parent, String name) {
    return (Map<String, Object>) parent.computeIfAbsent(name, unused -> new LinkedHashMap<>());
  }
}
