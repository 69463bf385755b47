// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;

/**
 * A path as OpenAPI writes it, where a variable holds no slash. So a route that takes a key or one
 * of its versions has two.
 *
 * @param text such as <code>/v1/namespaces/{namespace}/keys/{key}:encrypt</code>
 * @param field the field of the request that the path sets; empty if there is none
 */
record OpenApiPath(Route route, String operationId, String text, String field) {
  static List<OpenApiPath> allOf(Route route) {
    String id = route.schema().getName();
    Matcher variable = PathTemplate.VARIABLE.matcher(route.path());
    if (!variable.find()) {
      return List.of(new OpenApiPath(route, id, route.path(), ""));
    }
    String field = variable.group(1);
    if (variable.group(2) == null) {
      return List.of(new OpenApiPath(route, id, route.path(), field));
    }
    String name = variable.group(2).replaceAll("(\\w+)s/\\*+", "$1s/{$1}");
    List<OpenApiPath> paths = new ArrayList<>();
    paths.add(new OpenApiPath(route, id, variable.replaceFirst(name), field));
    if (route.path().contains("namespaces/**")) {
      paths.add(
          new OpenApiPath(route, id + "OfKey", variable.replaceFirst(name + "/keys/{key}"), field));
    } else if (route.path().contains("keys/**")) {
      String text = variable.replaceFirst(name + "/versions/{version}");
      paths.add(new OpenApiPath(route, id + "WithVersion", text, field));
    }
    return List.copyOf(paths);
  }

  List<String> variables() {
    return PathTemplate.VARIABLE
        .matcher(text)
        .results()
        .map(variable -> variable.group(1))
        .toList();
  }
}
