// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.console;

import io.quorumkeep.http.HttpRefusal;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files that a browser loads: the resources of this package, and preact from its webjar. */
final class StaticAssets {
  private static final String SCRIPT = "text/javascript; charset=utf-8";

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", SCRIPT,
          "svg", "image/svg+xml");

  /** The only dot is that before the type, so no path leads out of the package. */
  private static final Pattern FILE = Pattern.compile("/((?:[\\w-]+/){0,3}[\\w-]+\\.([a-z]+))");

  private final Map<String, ResponseBody> libraries =
      Map.of(
          "/lib/preact.js", library("dist/preact.module.js"),
          "/lib/hooks.js", library("hooks/dist/hooks.module.js"));

  ResponseBody at(String path) {
    ResponseBody library = libraries.get(path);
    if (library != null) {
      return library;
    }
    Matcher file = FILE.matcher(path.equals("/") ? "/index.html" : path);
    String type = file.matches() ? TYPES.get(file.group(2)) : null;
    if (type == null) {
      throw HttpRefusal.unknownPath();
    }
    return new ResponseBody(type, resource(file.group(1)).orElseThrow(HttpRefusal::unknownPath));
  }

  /**
   * The hooks import preact by its bare name. A browser understands that only with an import map,
   * which is an inline script, and the content policy allows none.
   */
  private static ResponseBody library(String file) {
    String source =
        webjar("resources/webjars/preact/" + preactVersion() + "/" + file)
            .replace("from\"preact\"", "from\"./preact.js\"")
            .replaceFirst("//# sourceMappingURL=.*", "");
    return new ResponseBody(SCRIPT, source.getBytes(StandardCharsets.UTF_8));
  }

  private static String preactVersion() {
    Properties built = new Properties();
    try {
      built.load(new StringReader(webjar("maven/org.webjars.npm/preact/pom.properties")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return built.getProperty("version", "");
  }

  private static String webjar(String file) {
    return new String(
        resource("/META-INF/" + file)
            .orElseThrow(() -> new IllegalStateException("the preact jar is missing " + file)),
        StandardCharsets.UTF_8);
  }

  private static Optional<byte[]> resource(String name) {
    try (InputStream in = StaticAssets.class.getResourceAsStream(name)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
