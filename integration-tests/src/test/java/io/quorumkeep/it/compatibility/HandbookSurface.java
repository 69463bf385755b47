// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumkeep.node.runtime.config.ConfigReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Configuration keys with their variables, settings of the command line, reasons of errors, metrics
 * with their labels, and the fields of an audit record.
 */
final class HandbookSurface {
  private static final Path HANDBOOK = Path.of("../docs");
  private static final Pattern KEY = row("([A-Za-z.\\[\\]]+)", "[^|]*");
  private static final Pattern REASON = row("([A-Z_]+)", "([A-Z_]+)[^|]*");
  private static final Pattern METRIC = row("(quorumkeep_[a-z_]+)", "([a-z]+)", "([^|]*)");
  private static final Pattern LABEL = Pattern.compile("`([a-z_]+)`");
  private static final Pattern SETTING = Pattern.compile("`(QUORUMKEEP_[A-Z_]+)`");

  private final Set<String> lines = new TreeSet<>();

  private HandbookSurface() {}

  static Set<String> lines() {
    HandbookSurface surface = new HandbookSurface();
    matches(
        "reference/configuration.md", KEY, row -> surface.lines.add(withVariable(row.group(1))));
    matches("reference/cli.md", SETTING, name -> surface.lines.add("setting " + name.group(1)));
    matches(
        "reference/errors.md",
        REASON,
        row -> surface.lines.add("reason " + row.group(1) + " " + row.group(2)));
    matches("reference/metrics.md", METRIC, surface::addMetric);
    surface.addFields("audit record", auditRecord());
    return surface.lines;
  }

  /** The fields of a list have no variable. */
  private static String withVariable(String key) {
    return "key " + key + (key.contains("[]") ? "" : " " + ConfigReader.variableName(key));
  }

  /** A row of a table that begins with these cells, the first of them as code. */
  private static Pattern row(String code, String... cells) {
    return Pattern.compile(
        "(?m)^\\| `" + code + "` \\| *" + String.join(" *\\| *", cells) + " *\\|");
  }

  private static void matches(String page, Pattern pattern, Consumer<Matcher> found) {
    Matcher matcher = pattern.matcher(read(page));
    boolean any = false;
    while (matcher.find()) {
      found.accept(matcher);
      any = true;
    }
    if (!any) {
      throw new IllegalStateException(page + " has another form: nothing in it is like " + pattern);
    }
  }

  private void addMetric(Matcher row) {
    String name = "metric " + row.group(1);
    lines.add(name + " " + row.group(2));
    Matcher labels = LABEL.matcher(row.group(3));
    while (labels.find()) {
      lines.add(name + " by " + labels.group(1));
    }
  }

  private void addFields(String path, JsonNode schema) {
    lines.add(path + " " + schema.path("type").asText("constant"));
    schema
        .path("properties")
        .properties()
        .forEach(each -> addFields(path + "." + each.getKey(), each.getValue()));
    if (schema.has("items")) {
      addFields(path + "[]", schema.get("items"));
    }
  }

  private static JsonNode auditRecord() {
    try {
      return new ObjectMapper().readTree(read("audit-record.schema.json"));
    } catch (IOException e) {
      throw new UncheckedIOException("the schema of audit records is no JSON", e);
    }
  }

  private static String read(String page) {
    try {
      return Files.readString(HANDBOOK.resolve(page));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the handbook", e);
    }
  }
}
