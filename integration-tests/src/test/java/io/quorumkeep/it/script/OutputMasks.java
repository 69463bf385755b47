// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.script;

import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Names for what differs from run to run. The same value always has the same name. */
final class OutputMasks {
  /** A value in JSON that is no name of a resource. */
  private static final Pattern BASE64 =
      Pattern.compile(
          "(?<=: \")(?!namespaces/|grants/|credentials/)[A-Za-z0-9+/]{22,}={0,2}(?=\")");

  private static final List<Kind> KINDS =
      List.of(
          new Kind("token", Pattern.compile("(?<=\"nextPageToken\": \")[^\"]+")),
          new Kind("id", Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")),
          new Kind("secret", Pattern.compile("qk[st]_\\p{XDigit}{48}")),
          new Kind("hash", Pattern.compile("\\b\\p{XDigit}{32,}\\b")),
          new Kind("bytes", BASE64));
  private static final Pattern REPETITION = Pattern.compile("\\{([\\w,]+)\\*(\\d+)}");
  private static final Pattern LONG_RUN = Pattern.compile("(\\w)\\1{99,}");

  private final Map<String, String> names = new LinkedHashMap<>();

  private record Kind(String name, Pattern pattern) {}

  String mask(String printed) {
    String text =
        LONG_RUN
            .matcher(printed)
            .replaceAll(run -> "{" + run.group(1) + "*" + run.group().length() + "}");
    for (Kind kind : KINDS) {
      text = kind.pattern().matcher(text).replaceAll(value -> name(kind, value.group()));
    }
    return text;
  }

  String unmask(String command) {
    String text =
        REPETITION
            .matcher(command)
            .replaceAll(run -> run.group(1).repeat(Integer.parseInt(run.group(2))));
    for (Map.Entry<String, String> name : names.entrySet()) {
      text = text.replace(name.getValue(), name.getKey());
    }
    return text;
  }

  private String name(Kind kind, String value) {
    long number = 1 + names.values().stream().filter(name -> name.contains(kind.name())).count();
    String size = kind.name().equals("bytes") ? Base64.getDecoder().decode(value).length + " " : "";
    return names.computeIfAbsent(value, unnamed -> "<" + size + kind.name() + " " + number + ">");
  }
}
