// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.config;

import io.quorumkeep.text.SpellingSuggester;
import io.quorumkeep.text.YamlParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * One mapping of the file, read key by key.
 *
 * <p>Each method returns a value of the right type in any case; what is missing or wrong is noted
 * as a problem, and the caller must not use any value once there are problems. {@link #close()}
 * notes the keys that nobody asked for.
 */
final class ConfigSection implements AutoCloseable {
  private static final HostAndPort NOWHERE = new HostAndPort("unset", 1);
  private static final int MAX_SHOWN = 60;
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cntrl}\\p{Cf}\\p{Z}&&[^ ]]");
  private static final String NONE = "none";
  private static final String REQUIRED = "required";

  private final ConfigParseContext source;
  private final String path;
  private final Map<String, Node> entries;
  private final Origin origin;
  private final Set<String> asked = new LinkedHashSet<>();

  /** Where a mapping stands. */
  enum Origin {
    /** In the file, so that variables win over its keys. */
    FILE,
    /** In the file, below a list, whose items have no names that a variable could have. */
    LIST,
    /** In a variable. */
    VARIABLE
  }

  ConfigSection(
      ConfigParseContext source, String path, @Nullable MappingNode mapping, Origin origin) {
    this.source = source;
    this.path = path;
    this.entries = mapping == null ? Map.of() : source.entries(path, mapping, origin);
    this.origin = origin;
  }

  /** A text that must be there and must match {@code form}. */
  String text(String key, TextPattern form) {
    return orMissing(key, form.expected(), optionalText(key, REQUIRED, form), "");
  }

  /** A text that may be absent. */
  @Nullable String optionalText(String key, TextPattern form) {
    return optionalText(key, NONE, form);
  }

  /** A text with a default. */
  String text(String key, String fallback, TextPattern form) {
    String text = optionalText(key, fallback, form);
    return text == null ? fallback : text;
  }

  /** An address that must be there. */
  HostAndPort address(String key) {
    return orMissing(key, "host:port", optionalAddress(key, REQUIRED), NOWHERE);
  }

  /** An address with a default, or null in place of one that {@code defaultText} describes. */
  @Nullable HostAndPort optionalAddress(String key, String defaultText) {
    return scalar(key, defaultText, "host:port", HostAndPort::parse);
  }

  /** A path, absolute, with a default that is relative to the file's directory. */
  Path path(String key, String defaultText, String fallback) {
    Path value = scalar(key, defaultText, "a path", source::resolve);
    return value == null ? source.resolve(fallback) : value;
  }

  /** The path of a file that must be there. */
  Path file(String key) {
    return orMissing(key, "a file path", file(key, REQUIRED), source.resolve("."));
  }

  /** The path of a file, or null if the key is absent. */
  @Nullable Path optionalFile(String key) {
    return file(key, NONE);
  }

  private @Nullable Path file(String key, String defaultText) {
    Path file = scalar(key, defaultText, "a path", source::resolve);
    return file == null ? null : existing(key, file);
  }

  private Path existing(String key, Path file) {
    if (!Files.isRegularFile(file)) {
      problem(key, ConfigException.MISSING_FILE + file);
    }
    return file;
  }

  /** A list of paths of files that must be there; empty if it is absent. */
  List<Path> files(String key) {
    Node value = structure(key, NONE);
    List<Path> files = new ArrayList<>();
    if (value == null) {
      return files;
    }
    for (Node item : value instanceof SequenceNode list ? list.getValue() : List.of(value)) {
      if (!(value instanceof SequenceNode) || !(item instanceof ScalarNode text)) {
        problem(key, "expected a list of paths, such as [a.pem, b.pem], found " + shown(item));
      } else if (!YamlParser.isNothing(item)) {
        files.add(existing(key, source.resolve(text.getValue())));
      }
    }
    return files;
  }

  /** A list of texts; empty if it is absent. */
  List<String> textList(String key) {
    Node value = structure(key, NONE);
    if (value == null) {
      return List.of();
    }
    if (value instanceof SequenceNode list
        && list.getValue().stream()
            .allMatch(item -> item instanceof ScalarNode && !YamlParser.isNothing(item))) {
      return list.getValue().stream().map(item -> ((ScalarNode) item).getValue()).toList();
    }
    problem(key, "expected a list of names, such as [a, b]");
    return List.of();
  }

  Duration duration(String key, Duration fallback, Duration least, Duration most) {
    String bounds = DurationParser.format(least) + " to " + DurationParser.format(most);
    Duration value =
        scalar(
            key,
            DurationParser.format(fallback),
            "a duration from "
                + bounds
                + " with its unit (ms, s, m, h or d), such as "
                + DurationParser.format(fallback),
            text -> {
              Duration parsed = DurationParser.parse(text);
              if (parsed.compareTo(least) < 0 || parsed.compareTo(most) > 0) {
                throw new IllegalArgumentException("outside " + bounds);
              }
              return parsed;
            });
    return value == null ? fallback : value;
  }

  int integer(String key, int fallback, int least, int most) {
    return Math.toIntExact(whole(key, fallback, least, most));
  }

  long whole(String key, long fallback, long least, long most) {
    String what = key.endsWith("Bytes") ? "a whole number of bytes" : "a whole number";
    Long value =
        scalar(
            key,
            Long.toString(fallback),
            what + " from " + least + " to " + most,
            text -> {
              if (ScalarParser.isDoubtful(text)) {
                problem(key, "write " + text + " without leading zeros, because it could be octal");
                return null;
              }
              long parsed = ScalarParser.whole(text);
              if (parsed < least || parsed > most) {
                throw new IllegalArgumentException("out of range");
              }
              return parsed;
            });
    return value == null ? fallback : value;
  }

  boolean flag(String key, boolean fallback) {
    Boolean value = scalar(key, Boolean.toString(fallback), "true or false", ScalarParser::flag);
    return value == null ? fallback : value;
  }

  /** A mapping of names to text, in any order; the text is taken as it is, and never shown. */
  Map<String, String> texts(String key) {
    Node value = structure(key, NONE);
    Map<String, String> texts = new TreeMap<>();
    if (value != null && !(value instanceof MappingNode)) {
      problem(key, "expected a mapping");
    } else if (value != null) {
      source
          .entries(name(key), (MappingNode) value, below(key))
          .forEach((name, node) -> {
            if (!(node instanceof ScalarNode scalar)) {
              source.problem(name(key) + "." + name, "expected a single value");
            } else if (source.isCut(scalar)) {
              source.problem(
                  name(key) + "." + name, "text that begins with #, & or ! needs quotes");
            } else {
              texts.put(name, scalar.getValue());
            }
          });
    }
    return texts;
  }

  /** A list of mappings that must be there. */
  <T> List<T> sections(String key, Function<ConfigSection, T> reader) {
    return sections(key, structure(key, REQUIRED), reader);
  }

  /** A list of mappings; empty if it is absent. */
  <T> List<T> optionalSections(String key, Function<ConfigSection, T> reader) {
    Node value = structure(key, NONE);
    return value == null ? List.of() : sections(key, value, reader);
  }

  private <T> List<T> sections(
      String key, @Nullable Node value, Function<ConfigSection, T> reader) {
    List<T> items = new ArrayList<>();
    if (!(value instanceof SequenceNode list)) {
      problem(
          key, "expected a list of mappings" + (value == null ? "" : ", found " + shown(value)));
      return items;
    }
    for (int i = 0; i < list.getValue().size(); i++) {
      String item = name(key) + "[" + i + "]";
      Node node = list.getValue().get(i);
      if (node instanceof MappingNode mapping) {
        Origin place = below(key) == Origin.VARIABLE ? Origin.VARIABLE : Origin.LIST;
        try (ConfigSection section = new ConfigSection(source, item, mapping, place)) {
          items.add(reader.apply(section));
        }
      } else if (!YamlParser.isNothing(node)) {
        source.problem(item, "expected a mapping, found " + shown(node));
      }
    }
    return items;
  }

  /** A mapping whose keys have defaults, so that it may be absent. */
  <T> T section(String key, Function<ConfigSection, T> reader) {
    Node value = present(key);
    if (value != null && !(value instanceof MappingNode)) {
      problem(key, "expected a mapping, found " + shown(value));
    }
    MappingNode mapping = value instanceof MappingNode found ? found : null;
    try (ConfigSection section = new ConfigSection(source, name(key), mapping, origin)) {
      return reader.apply(section);
    }
  }

  /** A mapping that may be absent as a whole; a variable for any of its keys makes it present. */
  <T> @Nullable T optionalSection(String key, Function<ConfigSection, T> reader) {
    if (present(key) == null) {
      // Only the reader knows the keys. Others have variables that begin in the same way.
      ConfigSection empty = new ConfigSection(source.withoutProblems(), name(key), null, origin);
      var unused = reader.apply(empty);
      if (!source.hasVariables(name(key))) {
        return null;
      }
    }
    return section(key, reader);
  }

  /** Notes a problem with {@code key}. */
  void problem(String key, String what) {
    source.problem(name(key), what);
  }

  @Override
  public void close() {
    entries
        .keySet()
        .forEach(key -> {
          if (!asked.contains(key)) {
            String meant = SpellingSuggester.closest(key, asked, 1 + key.length() / 3);
            String home = source.homeOf(key);
            source.problem(
                name(key),
                "unknown key; "
                    + (home != null
                        ? "it belongs " + home
                        : meant != null
                            ? "did you mean " + meant + "?"
                            : "expected one of " + String.join(", ", asked)));
          }
        });
  }

  /** A text that may be absent, with a description of what is taken in its place. */
  @Nullable String optionalText(String key, String defaultText, TextPattern form) {
    return scalar(
        key,
        defaultText,
        form.expected(),
        text -> {
          if (!form.pattern().matcher(text).matches()) {
            throw new IllegalArgumentException("another form");
          }
          return text;
        });
  }

  /**
   * Parses the scalar at {@code key}; null if there is none or, with a problem noted, a bad one.
   */
  private <T> @Nullable T scalar(
      String key, String defaultText, String expected, Function<String, @Nullable T> parser) {
    register(key, defaultText);
    String variable = variable(key);
    Node value = present(key);
    if (variable == null && value == null) {
      return null;
    }
    String text = value instanceof ScalarNode scalar ? scalar.getValue().strip() : null;
    text = variable == null ? text : variable;
    try {
      if (text != null) {
        return parser.apply(text);
      }
    } catch (IllegalArgumentException e) {
      problem(key, "expected " + expected + ", found " + shown(text));
      return null;
    }
    problem(key, "expected " + expected + ", found " + shown(value));
    return null;
  }

  private <T> T orMissing(String key, String expected, @Nullable T value, T filler) {
    if (value != null) {
      return value;
    }
    if (variable(key) == null && present(key) == null) {
      problem(key, "missing; expected " + expected);
    }
    return filler;
  }

  private @Nullable Node structure(String key, String defaultText) {
    register(key, defaultText);
    String variable = variable(key);
    return variable == null ? present(key) : source.parse(name(key), variable);
  }

  private @Nullable Node present(String key) {
    asked.add(key);
    Node value = entries.get(key);
    return value == null || YamlParser.isNothing(value) ? null : value;
  }

  private void register(String key, String defaultText) {
    asked.add(key);
    source.register(name(key).replaceAll("\\[[0-9]+]", "[]"), defaultText);
  }

  private @Nullable String variable(String key) {
    return origin == Origin.FILE ? source.variable(name(key)) : null;
  }

  private Origin below(String key) {
    return variable(key) == null ? origin : Origin.VARIABLE;
  }

  private String name(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  private static String shown(@Nullable Node value) {
    return value instanceof ScalarNode scalar
        ? shown(scalar.getValue())
        : value instanceof SequenceNode ? "a list" : "a mapping";
  }

  /** In quotes, and with what nobody would see in a readable form. */
  private static String shown(String text) {
    String start = text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "…" : text;
    return INVISIBLE
        .matcher("\"" + start + "\"")
        .replaceAll(found -> "(" + YamlParser.codePoint(found.group().charAt(0)) + ")");
  }
}
