// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.manifest;

import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.text.SpellingSuggester;
import io.quorumkeep.text.YamlParser;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** A named YAML node. If it lacks the expected shape, that is reported and it reads as empty. */
record YamlValue(String name, Node node, Location location, Problems problems) {

  void report(String message) {
    problems.add(location, name + ": " + message);
  }

  boolean isNull() {
    return node.getTag().equals(Tag.NULL);
  }

  /** Passes a scalar to a parser, and reports the {@link UsageException} that it may throw. */
  void parse(Consumer<String> parser) {
    if (hasUnknownTag()) {
      return;
    }
    if (!(node instanceof ScalarNode scalar) || isNull()) {
      report(isNull() ? "the value is missing" : "expected a single value");
      return;
    }
    try {
      parser.accept(scalar.getValue());
    } catch (UsageException e) {
      report(String.valueOf(e.getMessage()));
    }
  }

  /** An empty list is an error, because the API would read {@code networks: []} as any network. */
  List<YamlValue> items() {
    if (hasUnknownTag()) {
      return List.of();
    }
    if (!(node instanceof SequenceNode list) || list.getValue().isEmpty()) {
      report("expected a list with at least one item, such as [a, b]");
      return List.of();
    }
    return list.getValue().stream().map(item -> child(name, item, item)).toList();
  }

  /** The entries of a map, including those merged in with {@code <<}. */
  Collection<YamlValue> entries() {
    Map<String, YamlValue> entries = new LinkedHashMap<>();
    Set<Node> visited = new HashSet<>();
    Deque<YamlValue> maps = new ArrayDeque<>(List.of(this));
    while (!maps.isEmpty()) {
      YamlValue map = maps.pop();
      if (visited.add(map.node)) {
        Map<String, YamlValue> own = map.ownEntries();
        YamlValue merged = own.remove("<<");
        own.forEach(entries::putIfAbsent);
        if (merged != null) {
          List<YamlValue> sources =
              merged.node instanceof SequenceNode ? merged.items() : List.of(merged);
          new ArrayDeque<>(sources).descendingIterator().forEachRemaining(maps::push);
        }
      }
    }
    return entries.values();
  }

  /** The entries of a map that may only have these names. */
  Map<String, YamlValue> fields(Collection<String> known) {
    return fields(known, name -> false);
  }

  /** The same, but it leaves out the entries that only hold anchors. */
  Map<String, YamlValue> fields(Collection<String> known, Predicate<String> holdsAnchors) {
    Map<String, YamlValue> fields = new LinkedHashMap<>();
    for (YamlValue entry : entries()) {
      if (known.contains(entry.name)) {
        fields.put(entry.name, entry);
      } else if (!holdsAnchors.test(entry.name)) {
        entry.report(
            "unknown field; "
                + SpellingSuggester.didYouMean(entry.name, known)
                    .orElse("expected one of " + String.join(", ", known)));
      }
    }
    return fields;
  }

  private Map<String, YamlValue> ownEntries() {
    Map<String, YamlValue> entries = new LinkedHashMap<>();
    if (isNull() || hasUnknownTag()) {
      return entries;
    }
    if (!(node instanceof MappingNode map)) {
      report("expected a map, with lines such as \"name: value\"");
      return entries;
    }
    for (NodeTuple tuple : map.getValue()) {
      if (tuple.getKeyNode() instanceof ScalarNode key) {
        YamlValue entry = child(key.getValue(), key, tuple.getValueNode());
        YamlValue first = entries.putIfAbsent(entry.name, entry);
        if (first != null) {
          entry.report("already declared at " + first.location);
        }
      } else {
        child(name, tuple.getKeyNode(), node).report("expected a name before the colon");
      }
    }
    return entries;
  }

  private boolean hasUnknownTag() {
    boolean unknown = !Tag.standardTags.contains(node.getTag()) || node.getTag().equals(Tag.BINARY);
    if (unknown) {
      report("the YAML tag " + node.getTag() + " is not supported");
    }
    return unknown;
  }

  private YamlValue child(String childName, Node start, Node value) {
    return new YamlValue(
        childName, value, new Location(location.file(), YamlParser.line(start)), problems);
  }
}
