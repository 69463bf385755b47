// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A path of the schema, such as <code>/v1/{name=grants/&#42;}:revoke</code>.
 *
 * <p>Names consist of pairs of a collection and an id. So two stars stand for an id and whole pairs
 * after it. With that, no path fits two methods, even if a key is called "images".
 */
final class PathTemplate {
  static final Pattern VARIABLE = Pattern.compile("\\{([a-z_.]+)(?:=([^}]+))?}");
  private static final String SEGMENT = "[^/:]+";
  private static final String ID_AND_PAIRS = SEGMENT + "(?:/" + SEGMENT + "/" + SEGMENT + "){0,3}";

  private final List<String> fields = new ArrayList<>();
  private final Pattern pattern;

  PathTemplate(String template) {
    StringBuilder expression = new StringBuilder();
    Matcher variable = VARIABLE.matcher(template);
    int end = 0;
    while (variable.find()) {
      fields.add(variable.group(1));
      expression.append(Pattern.quote(template.substring(end, variable.start())));
      expression.append(group(variable.group(2) == null ? "*" : variable.group(2)));
      end = variable.end();
    }
    pattern = Pattern.compile(expression + Pattern.quote(template.substring(end)));
  }

  private static String group(String segments) {
    return Stream.of(segments.split("/", -1))
        .map(segment ->
            switch (segment) {
              case "*" -> SEGMENT;
              case "**" -> ID_AND_PAIRS;
              default -> Pattern.quote(segment);
            })
        .collect(Collectors.joining("/", "(", ")"));
  }

  /** The fields that a path sets, if it fits. It is decoded only after it was found to fit. */
  Optional<Map<String, String>> match(String rawPath) {
    Matcher path = pattern.matcher(rawPath);
    if (!path.matches()) {
      return Optional.empty();
    }
    Map<String, String> values = new LinkedHashMap<>();
    for (int i = 0; i < fields.size(); i++) {
      values.put(fields.get(i), decode(fields.get(i), path.group(i + 1)));
    }
    return Optional.of(values);
  }

  private static String decode(String field, String raw) {
    if (raw.contains("%2F") || raw.contains("%2f")) {
      throw HttpRefusal.invalid(field, "write the slashes of a name as they are, not as %2F");
    }
    PercentEscapes.requireUtf8(raw);
    try {
      return URLDecoder.decode(raw.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw HttpRefusal.invalid(field, "a % in the path must be followed by two hex digits");
    }
  }
}
