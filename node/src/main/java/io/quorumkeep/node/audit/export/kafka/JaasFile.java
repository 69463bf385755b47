// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export.kafka;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.Optional;
import java.util.TreeMap;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Java reads a JAAS file once, and Kafka keeps the login. So that a rotated password takes effect,
 * each new client gets the file's current entry as {@code sasl.jaas.config}.
 */
final class JaasFile {
  private static final Logger LOG = LoggerFactory.getLogger(JaasFile.class);

  private JaasFile() {}

  /** Empty if Kafka must read it by itself: for a URL, or an entry with several modules. */
  static Optional<String> read(String location) {
    Path file = Path.of(location.replaceFirst("^=", ""));
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try {
      AppConfigurationEntry[] modules =
          Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()))
              .getAppConfigurationEntry("KafkaClient");
      return modules == null || modules.length != 1
          ? Optional.empty()
          : Optional.of(text(modules[0]));
    } catch (NoSuchAlgorithmException malformed) {
      // The parser's message may quote the password.
      LOG.warn("{} is not a readable JAAS file", file);
      return Optional.empty();
    }
  }

  private static String text(AppConfigurationEntry module) {
    StringBuilder text = new StringBuilder(module.getLoginModuleName()).append(" required");
    new TreeMap<String, Object>(module.getOptions())
        .forEach((name, value) ->
            text.append(' ')
                .append(name)
                .append("=\"")
                .append(
                    value
                        .toString()
                        .replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n"))
                .append('"'));
    return text.append(';').toString();
  }
}
