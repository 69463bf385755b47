// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.manifest;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.Message;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.text.SavedText;
import io.quorumkeep.text.YamlParser;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.nodes.Node;

/** Reads YAML files into one manifest. It reports each error and continues. */
public final class ManifestReader {
  /** For all files together. */
  public static final int MAX_BYTES = 32 << 20;

  private static final List<String> DOCUMENT_FIELDS =
      List.of("apiVersion", "managedBy", "namespaces", "roles", "grants");
  private static final List<String> NAMESPACE_FIELDS = List.of("policy", "keys", "aliases");

  private final Problems problems;
  private final SortedMap<ResourceRef, Declaration> declarations = new TreeMap<>();
  private final Map<String, Location> managers = new LinkedHashMap<>();
  private long bytes;
  private boolean namesManager = true;

  public ManifestReader(Problems problems) {
    this.problems = problems;
  }

  public Manifest manifest() {
    return new Manifest(
        managers.keySet().stream().findFirst().orElse(Manifest.DEFAULT_MANAGER),
        namesManager,
        declarations);
  }

  public void read(String file, byte[] content) {
    bytes += content.length;
    if (bytes > MAX_BYTES) {
      throw new UsageException(
          "the files exceed " + (MAX_BYTES >> 20) + " MiB; apply them in parts");
    }
    List<Node> documents;
    try {
      documents = YamlParser.parseAll(asYaml(SavedText.of(content)), limits());
    } catch (IllegalArgumentException e) {
      problems.add(new Location(file, 0), String.valueOf(e.getMessage()));
      return;
    }
    if (documents.isEmpty()) {
      // This is what a failed generator leaves behind, and its resources must not be pruned.
      problems.add(new Location(file, 0), "the file is empty; it needs at least an apiVersion");
    }
    for (Node node : documents) {
      readDocument(
          new YamlValue("document", node, new Location(file, YamlParser.line(node)), problems));
    }
  }

  /** JSON may indent with tabs and escape slashes, which the YAML parser rejects. */
  private static String asYaml(String text) {
    return isJson(text)
        ? text.replaceAll("(?m)^\t+", " ").replaceAll("(\\\\\\\\)|\\\\(/)", "$1$2")
        : text;
  }

  /** YAML in flow style begins with a brace too, but its backslashes may be literal. */
  private static boolean isJson(String text) {
    try (JsonParser parser = new JsonFactory().createParser(text)) {
      return parser.nextToken() == JsonToken.START_OBJECT
          && parser.skipChildren().nextToken() == null;
    } catch (IOException notJson) {
      return false;
    }
  }

  private static LoaderOptions limits() {
    LoaderOptions limits = new LoaderOptions();
    limits.setCodePointLimit(MAX_BYTES);
    limits.setMaxAliasesForCollections(Manifest.MAX_RESOURCES);
    return limits;
  }

  private void readDocument(YamlValue document) {
    Map<String, YamlValue> fields = document.fields(DOCUMENT_FIELDS, name -> name.startsWith("x-"));
    YamlValue version = fields.get("apiVersion");
    if (version == null) {
      document.report("add the line \"apiVersion: " + Manifest.API_VERSION + "\"");
    } else {
      version.parse(text -> {
        if (!text.equals(Manifest.API_VERSION)) {
          version.report("expected " + Manifest.API_VERSION + ", not " + text);
        }
      });
    }
    YamlValue manager = fields.get("managedBy");
    if (manager == null) {
      namesManager = false;
      addManager(Manifest.DEFAULT_MANAGER, document.location());
    } else {
      manager.parse(text -> addManager(text, manager.location()));
    }
    entries(fields.get("namespaces")).forEach(this::readNamespace);
    declareAll(ResourceKind.ROLE, "", fields.get("roles"));
    declareAll(ResourceKind.GRANT, "", fields.get("grants"));
  }

  private void addManager(String manager, Location location) {
    if (!manager.matches(Manifest.MANAGER_PATTERN)) {
      throw new UsageException(
          "use 1 to 63 characters of a-z, 0-9, '.', '_' and '-', starting with a letter or digit");
    }
    managers.putIfAbsent(manager, location);
    String first = manifest().manager();
    if (!manager.equals(first)) {
      problems.add(
          location,
          "managedBy is "
              + manager
              + " here, but "
              + first
              + " at "
              + managers.get(first)
              + "; use the same value, or apply the files separately");
    }
  }

  private void readNamespace(YamlValue namespace) {
    Map<String, YamlValue> fields = namespace.fields(NAMESPACE_FIELDS);
    YamlValue policy = fields.get("policy");
    if (policy != null && policy.isNull()) {
      policy.report("the value is missing; write {} for the default policy");
    } else if (policy != null) {
      declare(ResourceRef.policy(namespace.name()), policy);
    }
    declareAll(ResourceKind.KEY, namespace.name(), fields.get("keys"));
    declareAll(ResourceKind.ALIAS, namespace.name(), fields.get("aliases"));
  }

  private static Collection<YamlValue> entries(@Nullable YamlValue section) {
    return section == null ? List.of() : section.entries();
  }

  private void declareAll(ResourceKind kind, String namespace, @Nullable YamlValue section) {
    entries(section)
        .forEach(entry -> declare(new ResourceRef(kind, namespace, entry.name()), entry));
  }

  private void declare(ResourceRef ref, YamlValue value) {
    if (declarations.size() == Manifest.MAX_RESOURCES) {
      throw new UsageException(
          "more than " + Manifest.MAX_RESOURCES + " resources; apply the files in parts");
    }
    int problemsBefore = problems.count();
    Message.Builder spec = ref.newSpec();
    Map<ManifestField, Location> locations = new LinkedHashMap<>();
    fieldsOf(ref.kind(), value)
        .forEach((field, given) -> {
          locations.put(field, given.location());
          readField(field, given, spec);
        });
    boolean valid = problems.count() == problemsBefore;
    Declaration first =
        declarations.putIfAbsent(
            ref, new Declaration(ref, spec.build(), value.location(), locations, valid));
    if (first != null) {
      value.report("already declared at " + first.location());
    }
  }

  private static Map<ManifestField, YamlValue> fieldsOf(ResourceKind kind, YamlValue resource) {
    if (kind == ResourceKind.ALIAS) {
      return Map.of(ResourceKind.ALIAS_TARGET, resource);
    }
    List<String> names = kind.fields().stream().map(ManifestField::name).toList();
    Map<String, YamlValue> given = resource.fields(names);
    for (List<String> choice : kind.required()) {
      long count = choice.stream().filter(given::containsKey).count();
      if (count != 1) {
        resource.report("needs " + String.join(" or ", choice) + (count > 1 ? ", not both" : ""));
      }
    }
    Map<ManifestField, YamlValue> fields = new LinkedHashMap<>();
    given.forEach((name, value) -> fields.put(kind.fields().get(names.indexOf(name)), value));
    return Collections.unmodifiableMap(fields);
  }

  private static void readField(ManifestField field, YamlValue value, Message.Builder spec) {
    if (field.isMap()) {
      value.entries().forEach(entry -> entry.parse(text -> field.put(spec, entry.name(), text)));
    } else if (field.type().isRepeated()) {
      value.items().forEach(item -> item.parse(text -> field.add(spec, text)));
    } else {
      value.parse(text -> field.add(spec, text));
    }
  }
}
