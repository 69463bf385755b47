// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a newcomer copies from the documents must compile. */
@Tag("slow")
class DocumentedExamplesTest {
  private static final Path ROOT = Path.of(System.getProperty("basedir", "."), "..", "..");
  private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
  private static final Pattern VERSION = Pattern.compile("<version>(.*?)</version>");

  private static final List<String> PACKAGES =
      List.of(
          "io.quorumkeep.client",
          "io.quorumkeep.client.admin",
          "io.quorumkeep.client.envelope",
          "io.quorumkeep.client.telemetry",
          "io.quorumkeep.v1",
          "java.util",
          "java.util.concurrent");

  /** What the examples take for granted, besides those packages. */
  private static final String AROUND =
      """
      import io.quorumkeep.v1.KeyAlgorithm;
      import java.nio.file.Path;
      import java.time.Duration;
      import javax.crypto.Cipher;
      import javax.crypto.spec.SecretKeySpec;

      abstract class Example {
        Cipher cipher;
        java.security.spec.AlgorithmParameterSpec parameters;
        byte[] plaintext;
        byte[] context;
        byte[] message;
        List<EncryptedData> rows;
        io.opentelemetry.api.OpenTelemetry openTelemetry;
        byte[] number;
        byte[] rowId;
        abstract void store(String version, byte[] ciphertext);
        void example() throws Exception {
      %s
        }
      }
      """;

  @Test
  void givenExamplesOfThePageAboutTheClient_whenCompiled_thenThereIsNoError(@TempDir Path classes)
      throws IOException {
    assertThat(errors("Example", around(examples("docs/guides/client.md")), classes)).isEmpty();
  }

  @Test
  void givenExampleOfTheFirstPage_whenCompiled_thenThereIsNoError(@TempDir Path classes)
      throws IOException {
    assertThat(errors("Example", around(examples("README.md")), classes)).isEmpty();
  }

  @Test
  void givenProgramForNewcomers_whenCompiled_thenThereIsNoError(@TempDir Path classes)
      throws IOException {
    assertThat(errors("Payments", examples("docs/guides/getting-started.md"), classes)).isEmpty();
  }

  @Test
  void givenDocumentedDependencies_whenCopied_thenTheyHaveTheVersionOfThisBuild()
      throws IOException {
    assertThat(version("docs/guides/libraries.md")).isEqualTo(version("pom.xml"));
    assertThat(version("docs/guides/spring-boot.md")).isEqualTo(version("pom.xml"));
  }

  private static String version(String file) throws IOException {
    return VERSION
        .matcher(Files.readString(ROOT.resolve(file)))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private static String examples(String page) throws IOException {
    String examples =
        JAVA.matcher(Files.readString(ROOT.resolve(page)))
            .results()
            .map(block -> block.group(1))
            .collect(Collectors.joining());
    assertThat(examples).isNotEmpty();
    return examples;
  }

  private static String around(String statements) {
    return PACKAGES.stream().map(name -> "import " + name + ".*;\n").collect(Collectors.joining())
        + AROUND.replace("%s", statements);
  }

  /** Compiles a class, and returns what the compiler says against it. */
  private static String errors(String name, String source, Path classes) {
    StringWriter errors = new StringWriter();
    boolean compiled =
        ToolProvider.getSystemJavaCompiler()
            .getTask(
                errors,
                null,
                null,
                List.of(
                    "-proc:none",
                    "-d",
                    classes.toString(),
                    "-cp",
                    System.getProperty("java.class.path")),
                null,
                List.of(new Source(name, source)))
            .call();
    return compiled ? "" : errors.toString();
  }

  /** A source file in memory. */
  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String name, String text) {
      super(URI.create("string:///" + name + ".java"), JavaFileObject.Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }
}
