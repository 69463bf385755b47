// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The comments of the schema. The generated classes do not have them, so they are taken from the
 * {@code .proto} files in the jar. Those have one declaration on a line, and its comment above it.
 */
final class SchemaComments {
  private static final Pattern BLOCK = Pattern.compile("(service|message|enum) (\\w+) \\{.*");
  private static final Pattern MEMBER =
      Pattern.compile("rpc (\\w+)\\(.*|(?:[\\w.<>, ]+ )?(\\w+) = \\d+.*");

  private final Map<FileDescriptor, Map<String, String>> files = new HashMap<>();

  /** Empty if there is none. */
  String of(GenericDescriptor part) {
    if (!part.getFullName().startsWith("quorumkeep.")) {
      return "";
    }
    return files
        .computeIfAbsent(part.getFile(), SchemaComments::read)
        .getOrDefault(part.getFullName(), "");
  }

  private static Map<String, String> read(FileDescriptor file) {
    Map<String, String> comments = new HashMap<>();
    Deque<String> scopes = new ArrayDeque<>();
    scopes.push(file.getPackage());
    StringBuilder above = new StringBuilder();
    for (String line : source(file).lines().map(String::strip).toList()) {
      if (line.startsWith("//")) {
        above.append(line.replaceFirst("// ?", "")).append('\n');
        continue;
      }
      String scope = scopes.element();
      Matcher block = BLOCK.matcher(line);
      Matcher member = MEMBER.matcher(line);
      if (block.matches()) {
        scope += "." + block.group(2);
        comments.put(scope, above.toString().strip());
      } else if (member.matches()) {
        String name = member.group(1) == null ? member.group(2) : member.group(1);
        comments.put(scope + "." + name, above.toString().strip());
      }
      above.setLength(0);
      for (int i = 0; i < line.length(); i++) {
        if (line.charAt(i) == '{') {
          scopes.push(scope);
        } else if (line.charAt(i) == '}') {
          scopes.pop();
        }
      }
    }
    return comments;
  }

  private static String source(FileDescriptor file) {
    try (InputStream in = SchemaComments.class.getResourceAsStream("/" + file.getName())) {
      if (in == null) {
        throw new IllegalStateException("the jar lacks " + file.getName());
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file.getName() + " from the jar", e);
    }
  }
}
