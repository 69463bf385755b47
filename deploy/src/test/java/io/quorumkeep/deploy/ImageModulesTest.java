// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.security.sasl.Sasl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs Java with no other modules than the image has. */
@Tag("tools")
class ImageModulesTest {
  private static final Pattern MODULES = Pattern.compile("(?m)^modules\\+?=,?(.*)$");

  @Test
  void givenTheModulesOfTheImage_whenKafkaAsksForALogin_thenEveryMechanismIsThere()
      throws IOException, InterruptedException {
    String script = Files.readString(Path.of("bin", "image"));
    String modules =
        MODULES
            .matcher(script)
            .results()
            .map(line -> line.group(1))
            .collect(Collectors.joining(","));
    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--limit-modules",
                modules,
                "-cp",
                Path.of("target", "test-classes").toString(),
                Mechanisms.class.getName())
            .redirectErrorStream(true)
            .start();

    String printed = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(java.waitFor()).as(printed).isZero();
    assertThat(printed.lines()).contains("GSSAPI", "PLAIN");
  }

  /** Prints the mechanisms that clients have, and fails if Kerberos cannot find its servers. */
  static final class Mechanisms {
    private Mechanisms() {}

    public static void main(String[] arguments) throws ClassNotFoundException {
      for (String part :
          List.of(
              "com.sun.security.auth.module.Krb5LoginModule",
              "com.sun.jndi.dns.DnsContextFactory")) {
        Class.forName(part);
      }
      Sasl.getSaslClientFactories()
          .asIterator()
          .forEachRemaining(
              factory -> List.of(factory.getMechanismNames(null)).forEach(System.out::println));
    }
  }
}
